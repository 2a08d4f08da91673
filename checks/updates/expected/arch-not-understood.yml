state: warn
summary: 'the package lists are from 2026-11-01: newer updates are missing; cannot understand the list of updates that pacman printed'
