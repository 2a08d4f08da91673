state: crit
summary: "http://wiki.example/: HTTP 502; its container wiki is gone; no reference yet: adopt the live state"
items:
  - {name: "http://blog.example/", state: suggestion, text: "blog was stopped by P-5; remove this site before its proxy restarts"}
  - {name: "http://wiki.example/", state: crit, text: "HTTP 502; its container wiki is gone"}
