state: ok
summary: running and blocking (lists from 2026-11-21)
