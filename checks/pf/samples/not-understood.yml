about: pfctl prints something else
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  info:
    exit: 0
    stdout: |
      Some other text
  memory:
    exit: 0
    stdout: |
      states        hard limit     1000
      src-nodes     hard limit     1000
  filter:
    exit: 0
    stdout: |
      <134>1 2026-11-22T06:12:42.868451+00:00 fw1.home.example filterlog 92653 - - 7,,,1000000102,em0,match,block,in,4,0x0,,64,1,0,DF,6,tcp,60,192.0.2.6,192.0.2.1,42970,80,0,S,5,,64240,,mss
  logins:
    exit: 0
    stdout: |
      <38>1 2026-11-22T06:10:00.000000+00:00 fw1.home.example sshd 1 - - Server listening
