state: warn
summary: "size of guest 101 since 2026-12-25: only 8.6 MiB, down from 7.5 GiB"
