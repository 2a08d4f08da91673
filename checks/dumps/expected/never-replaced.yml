state: warn
summary: "/srv/dumps/shop.sql: a single file from 2026-09-26: if a job should replace it, that job has stopped"
