about: a commit changes a service, and a file that it has mounted
origin: made
now: "2027-01-08T15:42:01Z"
samples:
  checkouts:
    exit: 0
    stdout: |
      {"directory":"/home/max/stacks","lines":["head 800aa96c414690ea2ef28c6f189ed7bf83da764a","ahead 0","behind 1","commit bf1d8ccd08ec90ad50ec6986790d50ef4fb03fa6","subject Update plain","mounts /home/max/stacks/plain plain-app-1 app","changed /home/max/stacks/plain "]}
