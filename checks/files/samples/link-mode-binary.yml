about: a changed link, a changed mode and a new binary file
now: '2026-11-22T02:54:22Z'
samples:
  tree:
    exit: 0
    stdout: |
      opsdeck-host 1
      entry public 41ed 0 0 /srv/sandbox
      entry public 81a4 0 0 /srv/sandbox/blob
      entry public 81b6 0 0 /srv/sandbox/motd
      entry public 41ed 0 0 /srv/sandbox/conf
      entry closed 81a0 0 0 /srv/sandbox/conf/app.conf
      id 64157209181cc724 /srv/sandbox/conf/app.conf
      sum 73e6d5ca89ea2031249ba9dc74ff7b188cfc9c9b563163d460f1eaf3812f95eb /srv/sandbox/conf/app.conf
      data cG9ydCA9IDgwODAKd29ya2VycyA9IDQKZGJfcGFzc3dvcmQgPSBodW50ZXIyLXJlYWwK /srv/sandbox/conf/app.conf
      entry public a1ff 0 0 /srv/sandbox/current
      link bW90ZA== /srv/sandbox/current
      id 28e84787975766cc /srv/sandbox/blob
      sum 630dcd2966c4336691125448bbb25b4ff412a49c732db2c8abc1b8581bd710dd /srv/sandbox/blob
      data AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8= /srv/sandbox/blob
      sum 89fc807cd5a918d207287bc60045e05c60355c09fc53b4d9c37b1d9f9ce031d6 /srv/sandbox/motd
      end
reference:
  files/srv/sandbox/motd: |
    Welcome to the estate.
    No changes on Fridays.
  files/srv/sandbox/conf/app.conf: |
    port = 8080
    workers = 4
    db_password = hunter2-real
  files/MANIFEST: |
    srv/sandbox 0755 0 0 dir -
    srv/sandbox/conf 0755 0 0 dir -
    srv/sandbox/conf/app.conf 0640 0 0 file -
    srv/sandbox/current 0777 0 0 symlink conf/app.conf
    srv/sandbox/motd 0644 0 0 file -
