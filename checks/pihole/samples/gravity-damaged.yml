about: "gravity.db is overwritten"
origin: made
now: "2027-01-01T09:08:25Z"
params:
  name: web1
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n     [✓] UDP (IPv4)\n     [✓] TCP (IPv4)\n     [✓] UDP (IPv6)\n     [✓] TCP (IPv6)\n\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    exit: 0
    stdout: "{\"queries\":{\"total\":185,\"blocked\":15,\"percent_blocked\":8.10810852050781,\"unique_domains\":32,\"forwarded\":35,\"cached\":135,\"frequency\":0.43333333333333335,\"types\":{\"A\":109,\"AAAA\":0,\"ANY\":0,\"SRV\":0,\"SOA\":0,\"PTR\":18,\"TXT\":45,\"NAPTR\":0,\"MX\":0,\"DS\":0,\"RRSIG\":0,\"DNSKEY\":0,\"NS\":0,\"SVCB\":0,\"HTTPS\":0,\"OTHER\":13},\"status\":{\"UNKNOWN\":0,\"GRAVITY\":15,\"FORWARDED\":32,\"CACHE\":118,\"REGEX\":0,\"DENYLIST\":0,\"EXTERNAL_BLOCKED_IP\":0,\"EXTERNAL_BLOCKED_NULL\":0,\"EXTERNAL_BLOCKED_NXRA\":0,\"GRAVITY_CNAME\":0,\"REGEX_CNAME\":0,\"DENYLIST_CNAME\":0,\"RETRIED\":3,\"RETRIED_DNSSEC\":0,\"IN_PROGRESS\":0,\"DBBUSY\":0,\"SPECIAL_DOMAIN\":0,\"CACHE_STALE\":17,\"EXTERNAL_BLOCKED_EDE15\":0},\"replies\":{\"UNKNOWN\":4,\"NODATA\":0,\"NXDOMAIN\":0,\"CNAME\":13,\"IP\":105,\"DOMAIN\":18,\"RRNAME\":45,\"SERVFAIL\":0,\"REFUSED\":0,\"NOTIMP\":0,\"OTHER\":0,\"DNSSEC\":0,\"NONE\":0,\"BLOB\":0}},\"clients\":{\"active\":2,\"total\":2},\"gravity\":{\"domains_being_blocked\":-2,\"last_update\":0},\"took\":4.5061111450195312e-05}"
  messages:
    exit: 0
    stdout: "{\"messages\":[],\"took\":0.00066137313842773438}"
  gravity:
    exit: 0
    stdout: |
      1798794500
  dns:
    exit: 0
    stdout: |
      port 53
      local NOERROR
      upstream NOERROR

      record nas.home.example A 192.0.2.10
      record files.home.example A 192.0.2.10
      record proxy.home.example A 192.0.2.20
      record wiki.home.example CNAME proxy.home.example
  network:
    exit: 0
    stdout: |
      network answers
      peer store1 agrees 4
