about: "The other Pi-hole of the fleet is stopped, which its own finding reports"
origin: made
now: "2027-01-01T09:09:27Z"
params:
  name: web1
samples:
  status:
    exit: 0
    stdout: "  [✓] FTL is listening on port 53\n     [✓] UDP (IPv4)\n     [✓] TCP (IPv4)\n     [✓] UDP (IPv6)\n     [✓] TCP (IPv6)\n\n  [✓] Pi-hole blocking is enabled\n"
  summary:
    exit: 0
    stdout: "{\"queries\":{\"total\":214,\"blocked\":16,\"percent_blocked\":7.4766354560852051,\"unique_domains\":35,\"forwarded\":38,\"cached\":160,\"frequency\":0.33333333333333331,\"types\":{\"A\":122,\"AAAA\":0,\"ANY\":0,\"SRV\":0,\"SOA\":0,\"PTR\":21,\"TXT\":58,\"NAPTR\":0,\"MX\":0,\"DS\":0,\"RRSIG\":0,\"DNSKEY\":0,\"NS\":0,\"SVCB\":0,\"HTTPS\":0,\"OTHER\":13},\"status\":{\"UNKNOWN\":0,\"GRAVITY\":16,\"FORWARDED\":35,\"CACHE\":141,\"REGEX\":0,\"DENYLIST\":0,\"EXTERNAL_BLOCKED_IP\":0,\"EXTERNAL_BLOCKED_NULL\":0,\"EXTERNAL_BLOCKED_NXRA\":0,\"GRAVITY_CNAME\":0,\"REGEX_CNAME\":0,\"DENYLIST_CNAME\":0,\"RETRIED\":3,\"RETRIED_DNSSEC\":0,\"IN_PROGRESS\":0,\"DBBUSY\":0,\"SPECIAL_DOMAIN\":0,\"CACHE_STALE\":19,\"EXTERNAL_BLOCKED_EDE15\":0},\"replies\":{\"UNKNOWN\":4,\"NODATA\":0,\"NXDOMAIN\":0,\"CNAME\":13,\"IP\":118,\"DOMAIN\":21,\"RRNAME\":58,\"SERVFAIL\":0,\"REFUSED\":0,\"NOTIMP\":0,\"OTHER\":0,\"DNSSEC\":0,\"NONE\":0,\"BLOB\":0}},\"clients\":{\"active\":2,\"total\":2},\"gravity\":{\"domains_being_blocked\":2,\"last_update\":1798794385},\"took\":4.2200088500976562e-05}"
  messages:
    exit: 0
    stdout: "{\"messages\":[],\"took\":0.000638723373413086}"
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
      peer store1 silent
