state: ok
summary: no restart or reboot needed
