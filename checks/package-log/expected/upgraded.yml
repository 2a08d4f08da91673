state: ok
summary: "2026-11-22: openssh-server 1:9.2p1-2 → 1:9.3p1-1"
