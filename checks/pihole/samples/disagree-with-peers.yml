about: "The Pi-hole in pihole_peers lacks a name"
origin: made
now: "2027-01-01T09:21:57Z"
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
    stdout: "{\"queries\":{\"total\":335,\"blocked\":41,\"percent_blocked\":12.238805770874023,\"unique_domains\":52,\"forwarded\":74,\"cached\":220,\"frequency\":0.033333333333333333,\"types\":{\"A\":208,\"AAAA\":25,\"ANY\":0,\"SRV\":0,\"SOA\":0,\"PTR\":8,\"TXT\":81,\"NAPTR\":0,\"MX\":0,\"DS\":0,\"RRSIG\":0,\"DNSKEY\":0,\"NS\":0,\"SVCB\":0,\"HTTPS\":0,\"OTHER\":13},\"status\":{\"UNKNOWN\":0,\"GRAVITY\":41,\"FORWARDED\":74,\"CACHE\":220,\"REGEX\":0,\"DENYLIST\":0,\"EXTERNAL_BLOCKED_IP\":0,\"EXTERNAL_BLOCKED_NULL\":0,\"EXTERNAL_BLOCKED_NXRA\":0,\"GRAVITY_CNAME\":0,\"REGEX_CNAME\":0,\"DENYLIST_CNAME\":0,\"RETRIED\":0,\"RETRIED_DNSSEC\":0,\"IN_PROGRESS\":0,\"DBBUSY\":0,\"SPECIAL_DOMAIN\":0,\"CACHE_STALE\":0,\"EXTERNAL_BLOCKED_EDE15\":0},\"replies\":{\"UNKNOWN\":0,\"NODATA\":0,\"NXDOMAIN\":0,\"CNAME\":13,\"IP\":212,\"DOMAIN\":6,\"RRNAME\":83,\"SERVFAIL\":0,\"REFUSED\":21,\"NOTIMP\":0,\"OTHER\":0,\"DNSSEC\":0,\"NONE\":0,\"BLOB\":0}},\"clients\":{\"active\":3,\"total\":3},\"gravity\":{\"domains_being_blocked\":2,\"last_update\":0},\"took\":3.7908554077148438e-05}"
  messages:
    exit: 0
    stdout: "{\"messages\":[],\"took\":0.000542163848876953}"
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
      record a.home A 192.0.2.1
      record wiki.home.example CNAME proxy.home.example
  network:
    exit: 0
    stdout: |
      network answers
      peer 10.213.118.13 differs 1 a.home
