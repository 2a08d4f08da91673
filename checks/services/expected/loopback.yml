state: crit
summary: "wiki:8080: listens only on loopback now"
diff:
  - "--- refs: services"
  - "+wiki:8080 ok loopback container=wiki"
  - "-wiki:8080 ok reachable container=wiki"
