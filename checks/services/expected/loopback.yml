state: crit
summary: "wiki:8080: listens only on loopback now; 1 not in the reference, 1 missing: +wiki:8080 ok loopback container=wiki; -wiki:8080 ok reachable container=wiki"
diff:
  - "--- refs: services"
  - "+wiki:8080 ok loopback container=wiki"
  - "-wiki:8080 ok reachable container=wiki"
