state: crit
summary: "http://blog.example:8080/: HTTP 502; redis-server:6379: MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Com"
diff:
  - "--- refs: services"
  - "+http://blog.example:8080/ open reachable unit=nginx.service"
  - "+redis-server:6379 open loopback unit=redis-server.service"
  - "# 1 lines are the same"
