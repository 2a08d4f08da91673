state: drift
summary: "1 not in the reference, 1 missing: +https://vault.example/index.html wrong-name,untrusted network container=vault; -https://vault.example/index.html wrong-name,untrusted reachable container=vault; https://vault.example/index.html: the bastion has not probed it"
diff:
  - "--- refs: services"
  - "+https://vault.example/index.html wrong-name,untrusted network container=vault"
  - "-https://vault.example/index.html wrong-name,untrusted reachable container=vault"
  - "# 1 lines are the same"
