state: ok
summary: "2027-01-01: shop 1.0 → 1:1.1-2"
facts:
  logged: true
  first: 1798794172
  last: 1798794172
  readable: true
  packages: "shop 1.0 → 1:1.1-2"
