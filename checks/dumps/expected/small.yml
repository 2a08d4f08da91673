state: warn
summary: "size of /srv/dumps/shop-*.sql since 2026-12-25: only 0.9 KiB, down from 498 KiB"
