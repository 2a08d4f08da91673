state: ok
summary: no restart or reboot needed; the kernel is pinned to 6.8.12-9-pve
