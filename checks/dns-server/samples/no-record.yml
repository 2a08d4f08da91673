about: the name has no record of this type
origin: made
now: '2026-12-29T10:40:00Z'
params:
  dns_names: [{name: 'nas.home.example', type: MX}]
samples:
  replies:
    each:
    - name: 'nas.home.example'
      exit: 0
      stdout: |2

        ; <<>> DiG 9.18.49-1~deb12u3-Debian <<>> @127.0.0.77 -q nas.home.example -t MX +time=2 +tries=2
        ; (1 server found)
        ;; global options: +cmd
        ;; Got answer:
        ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 17706
        ;; flags: qr rd ra; QUERY: 1, ANSWER: 0, AUTHORITY: 0, ADDITIONAL: 1

        ;; OPT PSEUDOSECTION:
        ; EDNS: version: 0, flags:; udp: 1232
        ;; QUESTION SECTION:
        ;nas.home.example.		IN	MX

        ;; Query time: 0 msec
        ;; SERVER: 127.0.0.77#53(127.0.0.77) (UDP)
        ;; WHEN: Tue Dec 29 10:33:25 UTC 2026
        ;; MSG SIZE  rcvd: 45
