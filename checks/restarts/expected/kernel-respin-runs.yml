state: ok
summary: no reboot needed (services are only checked with needrestart)
