state: crit
summary: "shop/a: expires on 2026-11-24; shop/b: expires on 2026-12-02; shop/c: renewal has been due since 2026-11-20; shop/d: renewal failed"
items:
  - name: shop/a
    state: crit
    text: expires on 2026-11-24
  - name: shop/b
    state: warn
    text: expires on 2026-12-02
  - name: shop/c
    state: warn
    text: renewal has been due since 2026-11-20
  - name: shop/d
    state: warn
    text: renewal failed
metrics:
  certificates: 4.0
  left: 198000.0
valid_until: "2026-11-22T15:00:00Z"
columns:
  shop/a: {ends: 1795514400, issuer: letsencrypt}
  shop/b: {ends: 1796205600, issuer: letsencrypt}
  shop/c: {ends: 1798884000, issuer: letsencrypt}
