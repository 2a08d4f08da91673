about: open consoles and an incoming migration
origin: written
now: '2026-11-22T07:00:00Z'
reference: {ports: "tcp any 8006 pveproxy\n"}
samples:
  ss:
    exit: 0
    stdout: |
      tcp LISTEN 0 128 *:8006 *:* users:(("pveproxy",pid=700,fd=5))
      tcp LISTEN 0 128 127.0.0.1:5900 *:* users:(("termproxy",pid=701,fd=5))
      tcp LISTEN 0 128 [::1]:5901 *:* users:(("vncterm",pid=702,fd=5))
      tcp LISTEN 0 128 127.0.0.1:5902 *:* users:(("task UPID:pve1:",pid=703,fd=5))
      tcp LISTEN 0 128 127.0.0.1:60000 *:* users:(("kvm",pid=704,fd=5))
      tcp LISTEN 0 128 127.0.0.1:61000 *:* users:(("kvm",pid=705,fd=5))
      tcp LISTEN 0 128 127.0.0.1:61001 *:* users:(("spiceterm",pid=706,fd=5))
  sbin: {status: absent}
