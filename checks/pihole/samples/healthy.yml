about: "Two healthy Pi-holes, as enrolled"
origin: made
now: "2027-01-01T09:07:04Z"
params:
  name: web1
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n     [✓] UDP (IPv4)\n     [✓] TCP (IPv4)\n     [✓] UDP (IPv6)\n     [✓] TCP (IPv6)\n\n  [✓] Pi-hole blocking is enabled\n"
    stderr: |
      /usr/local/bin/pihole: line 38: /etc/pihole/versions: Permission denied
  summary:
    exit: 0
    stdout: "{\"queries\":{\"total\":56,\"blocked\":5,\"percent_blocked\":8.9285717010498047,\"unique_domains\":14,\"forwarded\":6,\"cached\":45,\"frequency\":1.8666666666666667,\"types\":{\"A\":37,\"AAAA\":0,\"ANY\":0,\"SRV\":0,\"SOA\":0,\"PTR\":3,\"TXT\":11,\"NAPTR\":0,\"MX\":0,\"DS\":0,\"RRSIG\":0,\"DNSKEY\":0,\"NS\":0,\"SVCB\":0,\"HTTPS\":0,\"OTHER\":5},\"status\":{\"UNKNOWN\":0,\"GRAVITY\":5,\"FORWARDED\":6,\"CACHE\":37,\"REGEX\":0,\"DENYLIST\":0,\"EXTERNAL_BLOCKED_IP\":0,\"EXTERNAL_BLOCKED_NULL\":0,\"EXTERNAL_BLOCKED_NXRA\":0,\"GRAVITY_CNAME\":0,\"REGEX_CNAME\":0,\"DENYLIST_CNAME\":0,\"RETRIED\":0,\"RETRIED_DNSSEC\":0,\"IN_PROGRESS\":0,\"DBBUSY\":0,\"SPECIAL_DOMAIN\":0,\"CACHE_STALE\":8,\"EXTERNAL_BLOCKED_EDE15\":0},\"replies\":{\"UNKNOWN\":0,\"NODATA\":0,\"NXDOMAIN\":0,\"CNAME\":5,\"IP\":37,\"DOMAIN\":3,\"RRNAME\":11,\"SERVFAIL\":0,\"REFUSED\":0,\"NOTIMP\":0,\"OTHER\":0,\"DNSSEC\":0,\"NONE\":0,\"BLOB\":0}},\"clients\":{\"active\":2,\"total\":2},\"gravity\":{\"domains_being_blocked\":2,\"last_update\":1798794385},\"took\":3.8623809814453125e-05}"
  messages:
    exit: 0
    stdout: "{\"messages\":[],\"took\":0.0033900737762451172}"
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
      network answers
      peer store1 agrees 4
