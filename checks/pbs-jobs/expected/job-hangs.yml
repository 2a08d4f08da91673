state: warn
summary: "sync s-offsite: running, and no run has finished since 2026-12-20"
