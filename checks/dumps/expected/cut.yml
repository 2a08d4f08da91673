state: crit
summary: "/srv/dumps/shop-*.sql: shop-2026-12-25.sql.gz is cut short or damaged"
