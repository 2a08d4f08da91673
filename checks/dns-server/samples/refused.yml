about: dnsmasq has no upstream server
origin: made
now: '2026-12-29T10:40:00Z'
params:
  dns_names: [{name: '.', type: NS}]
samples:
  replies:
    each:
    - name: '.'
      exit: 0
      stdout: |2

        ; <<>> DiG 9.18.49-1~deb12u3-Debian <<>> @127.0.0.77 -q . -t NS +time=2 +tries=2
        ; (1 server found)
        ;; global options: +cmd
        ;; Got answer:
        ;; ->>HEADER<<- opcode: QUERY, status: REFUSED, id: 56876
        ;; flags: qr rd ra; QUERY: 1, ANSWER: 0, AUTHORITY: 0, ADDITIONAL: 1

        ;; OPT PSEUDOSECTION:
        ; EDNS: version: 0, flags:; udp: 1232
        ; EDE: 14 (Not Ready)
        ;; QUESTION SECTION:
        ;.				IN	NS

        ;; Query time: 0 msec
        ;; SERVER: 127.0.0.77#53(127.0.0.77) (UDP)
        ;; WHEN: Tue Dec 29 10:33:25 UTC 2026
        ;; MSG SIZE  rcvd: 34
