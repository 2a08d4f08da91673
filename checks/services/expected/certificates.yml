state: crit
summary: "https://down.example/: the TLS handshake failed; certificate of shop.example: expires on 2027-01-03;
  certificate of down.example: expires on 2027-01-15; certificate of late.example: expires on 2027-01-18"
valid_until: "2026-12-31T19:30:00Z"
