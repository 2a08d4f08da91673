about: dnsmasq 2.90 with no-resolv, and no server
origin: made
now: '2026-12-29T10:05:00Z'
params: {dnsmasq_port: 5399}
samples:
  counters:
    exit: 0
    stdout: |2

      ; <<>> DiG 9.18.49-1~deb12u3-Debian <<>> @127.0.0.1 -p 5399 +time=2 +tries=1 -c CH -t TXT version.bind servers.bind cachesize.bind insertions.bind evictions.bind misses.bind hits.bind
      ; (1 server found)
      ;; global options: +cmd
      ;; Got answer:
      ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 6982
      ;; flags: qr aa rd ra; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1

      ;; OPT PSEUDOSECTION:
      ; EDNS: version: 0, flags:; udp: 1232
      ;; QUESTION SECTION:
      ;version.bind.			CH	TXT

      ;; ANSWER SECTION:
      version.bind.		0	CH	TXT	"dnsmasq-2.90"

      ;; Query time: 0 msec
      ;; SERVER: 127.0.0.1#5399(127.0.0.1) (UDP)
      ;; WHEN: Tue Dec 29 10:04:44 UTC 2026
      ;; MSG SIZE  rcvd: 66

      ;; Warning: Message parser reports malformed message packet.
      ;; Got answer:
      ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 56880
      ;; flags: qr aa rd ra; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1
      ;; WARNING: Message has 11 extra bytes at end

      ;; QUESTION SECTION:
      ;servers.bind.			CH	TXT

      ;; Query time: 0 msec
      ;; SERVER: 127.0.0.1#5399(127.0.0.1) (UDP)
      ;; WHEN: Tue Dec 29 10:04:44 UTC 2026
      ;; MSG SIZE  rcvd: 53

      ;; Got answer:
      ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 3215
      ;; flags: qr aa rd ra; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1

      ;; OPT PSEUDOSECTION:
      ; EDNS: version: 0, flags:; udp: 1232
      ;; QUESTION SECTION:
      ;cachesize.bind.			CH	TXT

      ;; ANSWER SECTION:
      cachesize.bind.		0	CH	TXT	"150"

      ;; Query time: 0 msec
      ;; SERVER: 127.0.0.1#5399(127.0.0.1) (UDP)
      ;; WHEN: Tue Dec 29 10:04:44 UTC 2026
      ;; MSG SIZE  rcvd: 59

      ;; Got answer:
      ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 40540
      ;; flags: qr aa rd ra; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1

      ;; OPT PSEUDOSECTION:
      ; EDNS: version: 0, flags:; udp: 1232
      ;; QUESTION SECTION:
      ;insertions.bind.		CH	TXT

      ;; ANSWER SECTION:
      insertions.bind.	0	CH	TXT	"0"

      ;; Query time: 0 msec
      ;; SERVER: 127.0.0.1#5399(127.0.0.1) (UDP)
      ;; WHEN: Tue Dec 29 10:04:44 UTC 2026
      ;; MSG SIZE  rcvd: 58

      ;; Got answer:
      ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 27520
      ;; flags: qr aa rd ra; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1

      ;; OPT PSEUDOSECTION:
      ; EDNS: version: 0, flags:; udp: 1232
      ;; QUESTION SECTION:
      ;evictions.bind.			CH	TXT

      ;; ANSWER SECTION:
      evictions.bind.		0	CH	TXT	"0"

      ;; Query time: 0 msec
      ;; SERVER: 127.0.0.1#5399(127.0.0.1) (UDP)
      ;; WHEN: Tue Dec 29 10:04:44 UTC 2026
      ;; MSG SIZE  rcvd: 57

      ;; Got answer:
      ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 13819
      ;; flags: qr aa rd ra; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1

      ;; OPT PSEUDOSECTION:
      ; EDNS: version: 0, flags:; udp: 1232
      ;; QUESTION SECTION:
      ;misses.bind.			CH	TXT

      ;; ANSWER SECTION:
      misses.bind.		0	CH	TXT	"0"

      ;; Query time: 0 msec
      ;; SERVER: 127.0.0.1#5399(127.0.0.1) (UDP)
      ;; WHEN: Tue Dec 29 10:04:44 UTC 2026
      ;; MSG SIZE  rcvd: 54

      ;; Got answer:
      ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 46712
      ;; flags: qr aa rd ra; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1

      ;; OPT PSEUDOSECTION:
      ; EDNS: version: 0, flags:; udp: 1232
      ;; QUESTION SECTION:
      ;hits.bind.			CH	TXT

      ;; ANSWER SECTION:
      hits.bind.		0	CH	TXT	"6"

      ;; Query time: 0 msec
      ;; SERVER: 127.0.0.1#5399(127.0.0.1) (UDP)
      ;; WHEN: Tue Dec 29 10:04:44 UTC 2026
      ;; MSG SIZE  rcvd: 52
