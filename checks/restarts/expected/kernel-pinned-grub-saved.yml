state: ok
summary: no reboot needed (services are only checked with needrestart); the kernel is pinned to 6.1.0-9-amd64
