state: warn
summary: "size of nas:/etc since 2026-11-25: only 39.1 KiB, down from 8.6 MiB"
