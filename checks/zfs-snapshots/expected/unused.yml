state: ok
summary: no schedule makes snapshots
