state: unknown
summary: "services, shown: exit status 1: System has not been booted with systemd as init system (PID 1). Can't operate."
