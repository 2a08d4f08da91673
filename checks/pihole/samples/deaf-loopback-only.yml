about: "dns.listeningMode is BIND, dns.interface is lo"
origin: made
now: "2027-01-01T09:07:25Z"
params:
  name: web1
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n     [✓] UDP (IPv4)\n     [✓] TCP (IPv4)\n     [✓] UDP (IPv6)\n     [✓] TCP (IPv6)\n\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    exit: 0
    stdout: "{\"queries\":{\"total\":105,\"blocked\":12,\"percent_blocked\":11.428571701049805,\"unique_domains\":21,\"forwarded\":14,\"cached\":79,\"frequency\":0.3,\"types\":{\"A\":65,\"AAAA\":0,\"ANY\":0,\"SRV\":0,\"SOA\":0,\"PTR\":6,\"TXT\":25,\"NAPTR\":0,\"MX\":0,\"DS\":0,\"RRSIG\":0,\"DNSKEY\":0,\"NS\":0,\"SVCB\":0,\"HTTPS\":0,\"OTHER\":9},\"status\":{\"UNKNOWN\":0,\"GRAVITY\":12,\"FORWARDED\":14,\"CACHE\":67,\"REGEX\":0,\"DENYLIST\":0,\"EXTERNAL_BLOCKED_IP\":0,\"EXTERNAL_BLOCKED_NULL\":0,\"EXTERNAL_BLOCKED_NXRA\":0,\"GRAVITY_CNAME\":0,\"REGEX_CNAME\":0,\"DENYLIST_CNAME\":0,\"RETRIED\":0,\"RETRIED_DNSSEC\":0,\"IN_PROGRESS\":0,\"DBBUSY\":0,\"SPECIAL_DOMAIN\":0,\"CACHE_STALE\":12,\"EXTERNAL_BLOCKED_EDE15\":0},\"replies\":{\"UNKNOWN\":0,\"NODATA\":0,\"NXDOMAIN\":0,\"CNAME\":9,\"IP\":65,\"DOMAIN\":6,\"RRNAME\":25,\"SERVFAIL\":0,\"REFUSED\":0,\"NOTIMP\":0,\"OTHER\":0,\"DNSSEC\":0,\"NONE\":0,\"BLOB\":0}},\"clients\":{\"active\":2,\"total\":2},\"gravity\":{\"domains_being_blocked\":2,\"last_update\":1798794385},\"took\":3.8385391235351562e-05}"
  messages:
    exit: 0
    stdout: "{\"messages\":[],\"took\":0.00054430961608886719}"
  gravity:
    exit: 0
    stdout: |
      1798794385
  dns:
    exit: 0
    stdout: |
      port 53
      local NOERROR
      upstream NOERROR
      lists 1
      blocked ads1.example.net
      record nas.home.example A 192.0.2.10
      record files.home.example A 192.0.2.10
      record proxy.home.example A 192.0.2.20
      record wiki.home.example CNAME proxy.home.example
  network:
    exit: 0
    stdout: |
      network silent
