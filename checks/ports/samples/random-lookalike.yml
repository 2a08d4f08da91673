about: two new high ports have programs whose names resemble a shared socket of the known program
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  ports: |
    tcp any ephemeral java
samples:
  ss:
    exit: 0
    stdout: |
      tcp LISTEN 0 64 *:38011 *:* users:(("java",pid=310,fd=8))
      tcp LISTEN 0 64 *:44444 *:* users:(("java,x",pid=920,fd=3))
      tcp LISTEN 0 64 *:44445 *:* users:(("java",pid=931,fd=3),("nc",pid=930,fd=3))
  sbin:
    status: absent
