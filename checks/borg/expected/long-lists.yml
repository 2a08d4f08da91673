state: crit
summary: "db: the newest backup is empty: is everything mounted?; size of mail since 2026-12-25: only 11.2 GiB, down from 83.8 GiB"
