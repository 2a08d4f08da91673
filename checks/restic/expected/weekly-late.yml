state: crit
summary: "nas:/srv/photos: newest is from 2026-12-13T03:05:00Z, more than 7 days ago"
