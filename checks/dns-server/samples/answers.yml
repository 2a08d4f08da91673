about: dnsmasq 2.90 has the name
origin: made
now: '2026-12-29T10:40:00Z'
params:
  dns_names: [{name: 'nas.home.example', type: A}]
samples:
  replies:
    each:
    - name: 'nas.home.example'
      exit: 0
      stdout: |2

        ; <<>> DiG 9.18.49-1~deb12u3-Debian <<>> @127.0.0.77 -q nas.home.example -t A +time=2 +tries=2
        ; (1 server found)
        ;; global options: +cmd
        ;; Got answer:
        ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 43395
        ;; flags: qr aa rd ra; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1

        ;; OPT PSEUDOSECTION:
        ; EDNS: version: 0, flags:; udp: 1232
        ;; QUESTION SECTION:
        ;nas.home.example.		IN	A

        ;; ANSWER SECTION:
        nas.home.example.	0	IN	A	192.0.2.10

        ;; Query time: 0 msec
        ;; SERVER: 127.0.0.77#53(127.0.0.77) (UDP)
        ;; WHEN: Tue Dec 29 10:33:25 UTC 2026
        ;; MSG SIZE  rcvd: 61
