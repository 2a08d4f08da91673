state: warn
summary: "size of nas:/etc since 2026-12-25: only 0.9 KiB, down from 39.1 KiB"
