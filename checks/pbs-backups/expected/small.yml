state: crit
summary: "host/a: the newest backup is empty: is everything mounted?; size of host/b since 2026-12-25: only 87.9 KiB, down from 7.5 GiB"
