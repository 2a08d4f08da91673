state: drift
summary: "1 not in the reference, 1 missing: +wiki2:8080 ok reachable container=wiki2; -wiki:8080 ok reachable container=wiki"
diff:
  - "--- refs: services"
  - "+wiki2:8080 ok reachable container=wiki2"
  - "-wiki:8080 ok reachable container=wiki"
