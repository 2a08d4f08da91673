about: no reference yet
now: '2026-11-22T02:54:22Z'
samples:
  tree:
    exit: 0
    stdout: |
      opsdeck-host 1
      entry public 41ed 0 0 /srv/sandbox
      entry public 81a4 0 0 /srv/sandbox/motd
      entry public 41ed 0 0 /srv/sandbox/conf
      entry closed 81a0 0 0 /srv/sandbox/conf/app.conf
      id 64157209181cc724 /srv/sandbox/conf/app.conf
      sum 73e6d5ca89ea2031249ba9dc74ff7b188cfc9c9b563163d460f1eaf3812f95eb /srv/sandbox/conf/app.conf
      data cG9ydCA9IDgwODAKd29ya2VycyA9IDQKZGJfcGFzc3dvcmQgPSBodW50ZXIyLXJlYWwK /srv/sandbox/conf/app.conf
      entry public a1ff 0 0 /srv/sandbox/current
      link Y29uZi9hcHAuY29uZg== /srv/sandbox/current
      id 6c40804b90c32e08 /srv/sandbox/motd
      sum 89fc807cd5a918d207287bc60045e05c60355c09fc53b4d9c37b1d9f9ce031d6 /srv/sandbox/motd
      data V2VsY29tZSB0byB0aGUgZXN0YXRlLgpObyBjaGFuZ2VzIG9uIEZyaWRheXMuCg== /srv/sandbox/motd
      end
