about: more addresses than are listed
origin: written
now: "2026-11-22T07:21:27Z"
samples:
  failed:
    exit: 0
    stdout: |
      2026-11-22T07:20:11.000000+0000 web1 sshd[711]: Failed password for root from 192.0.2.11 port 48730 ssh2
      2026-11-22T07:20:12.000000+0000 web1 sshd[712]: Failed password for root from 192.0.2.12 port 48730 ssh2
      2026-11-22T07:20:13.000000+0000 web1 sshd[713]: Failed password for root from 192.0.2.13 port 48730 ssh2
      2026-11-22T07:20:14.000000+0000 web1 sshd[714]: Failed password for root from 192.0.2.14 port 48730 ssh2
      2026-11-22T07:20:15.000000+0000 web1 sshd[715]: Failed password for root from 192.0.2.15 port 48730 ssh2
      2026-11-22T07:20:16.000000+0000 web1 sshd[716]: Failed password for root from 192.0.2.16 port 48730 ssh2
      2026-11-22T07:20:17.000000+0000 web1 sshd[717]: Failed password for root from 192.0.2.17 port 48730 ssh2
      2026-11-22T07:20:18.000000+0000 web1 sshd[718]: Failed password for root from 192.0.2.18 port 48730 ssh2
      2026-11-22T07:20:19.000000+0000 web1 sshd[719]: Failed password for root from 192.0.2.19 port 48730 ssh2
      2026-11-22T07:20:20.000000+0000 web1 sshd[720]: Failed password for root from 192.0.2.20 port 48730 ssh2
      2026-11-22T07:20:21.000000+0000 web1 sshd[721]: Failed password for root from 192.0.2.21 port 48730 ssh2
      2026-11-22T07:20:22.000000+0000 web1 sshd[722]: Failed password for root from 192.0.2.22 port 48730 ssh2
  preauth: {exit: 1, stdout: ''}
  accepted: {exit: 1, stdout: ''}
  keyboard: {exit: 1, stdout: ''}
  alive: {exit: 1, stdout: ''}
  authlog: {status: absent}
  secure: {status: absent}
  messages: {status: absent}
