about: ports that differ from a console in scope, program or number
origin: written
now: '2026-11-22T07:00:00Z'
reference: {ports: "tcp any 8006 pveproxy\n"}
samples:
  ss:
    exit: 0
    stdout: |
      tcp LISTEN 0 128 *:8006 *:* users:(("pveproxy",pid=700,fd=5))
      tcp LISTEN 0 128 *:5900 *:* users:(("termproxy",pid=701,fd=5))
      tcp LISTEN 0 128 127.0.0.1:5901 *:* users:(("nc",pid=702,fd=5))
      tcp LISTEN 0 128 127.0.0.1:4444 *:* users:(("vncterm",pid=703,fd=5))
  sbin: {status: absent}
