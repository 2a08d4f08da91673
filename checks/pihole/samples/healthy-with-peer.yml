about: "Healthy, pihole_peers set"
origin: made
now: "2027-01-01T09:21:50Z"
params:
  pihole_peers:
  - "10.213.118.13"
  name: web1
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n     [✓] UDP (IPv4)\n     [✓] TCP (IPv4)\n     [✓] UDP (IPv6)\n     [✓] TCP (IPv6)\n\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    exit: 0
    stdout: "{\"queries\":{\"total\":321,\"blocked\":39,\"percent_blocked\":12.149532318115234,\"unique_domains\":50,\"forwarded\":72,\"cached\":210,\"frequency\":0.23333333333333334,\"types\":{\"A\":204,\"AAAA\":25,\"ANY\":0,\"SRV\":0,\"SOA\":0,\"PTR\":4,\"TXT\":75,\"NAPTR\":0,\"MX\":0,\"DS\":0,\"RRSIG\":0,\"DNSKEY\":0,\"NS\":0,\"SVCB\":0,\"HTTPS\":0,\"OTHER\":13},\"status\":{\"UNKNOWN\":0,\"GRAVITY\":39,\"FORWARDED\":72,\"CACHE\":210,\"REGEX\":0,\"DENYLIST\":0,\"EXTERNAL_BLOCKED_IP\":0,\"EXTERNAL_BLOCKED_NULL\":0,\"EXTERNAL_BLOCKED_NXRA\":0,\"GRAVITY_CNAME\":0,\"REGEX_CNAME\":0,\"DENYLIST_CNAME\":0,\"RETRIED\":0,\"RETRIED_DNSSEC\":0,\"IN_PROGRESS\":0,\"DBBUSY\":0,\"SPECIAL_DOMAIN\":0,\"CACHE_STALE\":0,\"EXTERNAL_BLOCKED_EDE15\":0},\"replies\":{\"UNKNOWN\":0,\"NODATA\":0,\"NXDOMAIN\":0,\"CNAME\":13,\"IP\":208,\"DOMAIN\":3,\"RRNAME\":76,\"SERVFAIL\":0,\"REFUSED\":21,\"NOTIMP\":0,\"OTHER\":0,\"DNSSEC\":0,\"NONE\":0,\"BLOB\":0}},\"clients\":{\"active\":3,\"total\":3},\"gravity\":{\"domains_being_blocked\":2,\"last_update\":1798794719},\"took\":3.0994415283203125e-05}"
  messages:
    exit: 0
    stdout: "{\"messages\":[],\"took\":0.0004177093505859375}"
  gravity:
    exit: 0
    stdout: |
      1798794719
  dns:
    exit: 0
    stdout: |
      port 53
      local NOERROR
      upstream NOERROR
      lists 1
      blocked ads1.example.net
      record proxy.home.example A 192.0.2.21
      record proxy.home.example AAAA 2001:db8::21
      record wiki.home.example CNAME proxy.home.example
  network:
    exit: 0
    stdout: |
      network answers
      peer 10.213.118.13 agrees 2
