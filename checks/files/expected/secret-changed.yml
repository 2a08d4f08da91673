state: drift
summary: "/srv/sandbox/conf/app.conf: +1 -1"
metrics:
  files: 2.0
diff:
- "--- srv/sandbox/conf/app.conf"
- " port = 8080"
- " workers = 4"
- "-db_password = [secret-0ebf0eaf3be6]"
- "+db_password = [secret-047886df95fd]"
