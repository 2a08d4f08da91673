about: "The group Default is disabled; nothing is blocked"
origin: made
now: "2027-01-01T09:08:18Z"
params:
  name: web1
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n     [✓] UDP (IPv4)\n     [✓] TCP (IPv4)\n     [✓] UDP (IPv6)\n     [✓] TCP (IPv6)\n\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    exit: 0
    stdout: "{\"queries\":{\"total\":168,\"blocked\":15,\"percent_blocked\":8.9285717010498047,\"unique_domains\":30,\"forwarded\":32,\"cached\":121,\"frequency\":0.5,\"types\":{\"A\":100,\"AAAA\":0,\"ANY\":0,\"SRV\":0,\"SOA\":0,\"PTR\":15,\"TXT\":41,\"NAPTR\":0,\"MX\":0,\"DS\":0,\"RRSIG\":0,\"DNSKEY\":0,\"NS\":0,\"SVCB\":0,\"HTTPS\":0,\"OTHER\":12},\"status\":{\"UNKNOWN\":0,\"GRAVITY\":15,\"FORWARDED\":29,\"CACHE\":106,\"REGEX\":0,\"DENYLIST\":0,\"EXTERNAL_BLOCKED_IP\":0,\"EXTERNAL_BLOCKED_NULL\":0,\"EXTERNAL_BLOCKED_NXRA\":0,\"GRAVITY_CNAME\":0,\"REGEX_CNAME\":0,\"DENYLIST_CNAME\":0,\"RETRIED\":3,\"RETRIED_DNSSEC\":0,\"IN_PROGRESS\":0,\"DBBUSY\":0,\"SPECIAL_DOMAIN\":0,\"CACHE_STALE\":15,\"EXTERNAL_BLOCKED_EDE15\":0},\"replies\":{\"UNKNOWN\":4,\"NODATA\":0,\"NXDOMAIN\":0,\"CNAME\":12,\"IP\":96,\"DOMAIN\":15,\"RRNAME\":41,\"SERVFAIL\":0,\"REFUSED\":0,\"NOTIMP\":0,\"OTHER\":0,\"DNSSEC\":0,\"NONE\":0,\"BLOB\":0}},\"clients\":{\"active\":2,\"total\":2},\"gravity\":{\"domains_being_blocked\":2,\"last_update\":1798794385},\"took\":3.910064697265625e-05}"
  messages:
    exit: 0
    stdout: "{\"messages\":[],\"took\":0.00054955482482910156}"
  gravity:
    exit: 0
    stdout: |
      1798794492
  dns:
    exit: 0
    stdout: |
      port 53
      local NOERROR
      upstream NOERROR
      lists 0
      unblocked ads2.example.net
      record nas.home.example A 192.0.2.10
      record files.home.example A 192.0.2.10
      record proxy.home.example A 192.0.2.20
      record wiki.home.example CNAME proxy.home.example
  network:
    exit: 0
    stdout: |
      network answers
      peer store1 agrees 4
