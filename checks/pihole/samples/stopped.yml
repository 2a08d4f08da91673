about: "The unit is stopped"
origin: made
now: "2027-01-01T09:09:20Z"
params:
  name: web1
samples:
  status:
    exit: 0
    stdout: "  [✗] DNS service is NOT running\n"
  summary:
    exit: 1
    stderr: |
      Pi-hole's API does not answer
  messages:
    exit: 1
    stderr: |
      Pi-hole's API does not answer
  gravity:
    exit: 0
    stdout: |
      1798794500
  dns:
    exit: 0
    stdout: |
      port 53
      local silent
  network:
    exit: 0
