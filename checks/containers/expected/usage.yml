state: ok
summary: "4 containers, none unhealthy or restarting"
columns:
  paperless: {id: docs/paperless, up: 1793400000, cpu: 0.03, memory: 1181116006, image: "paperless-ngx:2.14"}
  cache: {up: 1795154400, image: "redis:7"}
  proxy: {up: 1795327140, memory: 8388608}
  backup: {image: restic}
metrics:
  containers: 4.0
  running: 3.0
  memory paperless: 1181089792.0
  cpu paperless: 0.03
