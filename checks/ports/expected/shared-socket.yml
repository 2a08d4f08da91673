state: drift
summary: '1 not in the reference, 1 missing: -tcp any 631 cupsd,systemd; +tcp any 631 nc,systemd'
