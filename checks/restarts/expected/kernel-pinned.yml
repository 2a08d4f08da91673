state: ok
summary: no reboot needed (services are only checked with needrestart); the kernel is pinned to 6.8.12-9-pve
