about: nothing listens
origin: made
now: '2026-12-29T10:40:00Z'
params:
  dns_names: [{name: 'nas.home.example', type: A}]
samples:
  replies:
    each:
    - name: 'nas.home.example'
      exit: 9
      stdout: |2
        ;; communications error to 127.0.0.77#53: connection refused
        ;; communications error to 127.0.0.77#53: connection refused

        ; <<>> DiG 9.18.49-1~deb12u3-Debian <<>> @127.0.0.77 -q nas.home.example -t A +time=2 +tries=2
        ; (1 server found)
        ;; global options: +cmd
        ;; no servers could be reached
