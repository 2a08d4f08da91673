state: crit
summary: "ssh:22: no longer listens"
diff:
  - "--- refs: services"
  - "-ssh:22 open network unit=ssh.service"
