state: warn
summary: "verify v-tank: last run 2026-08-24"
