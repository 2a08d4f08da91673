about: "The upstream is silent; new names time out"
origin: made
now: "2027-01-01T09:08:04Z"
params:
  name: web1
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n     [✓] UDP (IPv4)\n     [✓] TCP (IPv4)\n     [✓] UDP (IPv6)\n     [✓] TCP (IPv6)\n\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    exit: 0
    stdout: "{\"queries\":{\"total\":150,\"blocked\":15,\"percent_blocked\":10,\"unique_domains\":28,\"forwarded\":26,\"cached\":109,\"frequency\":0.66666666666666663,\"types\":{\"A\":90,\"AAAA\":0,\"ANY\":0,\"SRV\":0,\"SOA\":0,\"PTR\":12,\"TXT\":37,\"NAPTR\":0,\"MX\":0,\"DS\":0,\"RRSIG\":0,\"DNSKEY\":0,\"NS\":0,\"SVCB\":0,\"HTTPS\":0,\"OTHER\":11},\"status\":{\"UNKNOWN\":0,\"GRAVITY\":15,\"FORWARDED\":24,\"CACHE\":95,\"REGEX\":0,\"DENYLIST\":0,\"EXTERNAL_BLOCKED_IP\":0,\"EXTERNAL_BLOCKED_NULL\":0,\"EXTERNAL_BLOCKED_NXRA\":0,\"GRAVITY_CNAME\":0,\"REGEX_CNAME\":0,\"DENYLIST_CNAME\":0,\"RETRIED\":2,\"RETRIED_DNSSEC\":0,\"IN_PROGRESS\":0,\"DBBUSY\":0,\"SPECIAL_DOMAIN\":0,\"CACHE_STALE\":14,\"EXTERNAL_BLOCKED_EDE15\":0},\"replies\":{\"UNKNOWN\":2,\"NODATA\":0,\"NXDOMAIN\":0,\"CNAME\":11,\"IP\":88,\"DOMAIN\":12,\"RRNAME\":37,\"SERVFAIL\":0,\"REFUSED\":0,\"NOTIMP\":0,\"OTHER\":0,\"DNSSEC\":0,\"NONE\":0,\"BLOB\":0}},\"clients\":{\"active\":2,\"total\":2},\"gravity\":{\"domains_being_blocked\":2,\"last_update\":1798794385},\"took\":5.6743621826171875e-05}"
  messages:
    exit: 0
    stdout: "{\"messages\":[],\"took\":0.00045895576477050781}"
  gravity:
    exit: 0
    stdout: |
      1798794385
  dns:
    exit: 0
    stdout: |
      port 53
      local NOERROR
      upstream silent
      record nas.home.example A 192.0.2.10
      record files.home.example A 192.0.2.10
      record proxy.home.example A 192.0.2.20
      record wiki.home.example CNAME proxy.home.example
  network:
    exit: 0
    stdout: |
      network answers
      peer store1 agrees 4
