state: unknown
summary: "package lists are missing, so there may be updates: run pacman -Sy"
valid_until: "2026-12-23T20:53:21Z"
