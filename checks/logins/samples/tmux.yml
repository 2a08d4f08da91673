about: windows of tmux and screen are not logins, but the console and the loopback address are
origin: written
now: "2026-11-22T06:40:00Z"
samples:
  last:
    exit: 0
    stdout: |
      max      pts/1        0.0.0.0          Sun Nov 22 05:16   still logged in
      max      pts/2        tmux(4711).%1    Sun Nov 22 05:15   still logged in
      max      pts/3        :pts/0:S.0       Sun Nov 22 05:14   still logged in
      max      pts/0        192.0.2.10       Sun Nov 22 05:12   still logged in
      vera     pts/4        ::1              Sat Nov 21 11:31 - 11:32  (00:00)
      vera     tty1         0.0.0.0          Fri Nov 20 09:00 - down   (00:12)
  failed: {status: absent}
  who: {exit: 0, stdout: ''}
reference:
  logins: |
    max 192.0.2.10
