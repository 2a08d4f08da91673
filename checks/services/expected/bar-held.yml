state: ok
summary: "2 services, 2 of them probed"
columns:
  "notes:8081": {ms: 1, 24h: "·······■■■■■", container: "notes"}
  "wiki:8080": {ms: 17, 24h: "·······■xxx■", container: "wiki"}
