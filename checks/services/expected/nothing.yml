state: crit
summary: "ssh:22: no longer listens; 1 missing: -ssh:22 open network unit=ssh.service"
diff:
  - "--- refs: services"
  - "-ssh:22 open network unit=ssh.service"
