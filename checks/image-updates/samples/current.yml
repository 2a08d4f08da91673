about: nothing is newer, and one image is built on the host
origin: written
now: 2026-11-22T01:00:00Z
samples:
  images:
    exit: 0
    stdout: |
      {"answer":{"asked":"1795305600","candidates":[],"version":"3.2.0"},"directory":"/srv/proxy","image":"traefik:v3.2.0","name":"proxy","registry":"docker.io","repository":"traefik","tag":"v3.2.0"}
      {"directory":"/srv/shop","image":"shop-app:latest","name":"shop","registry":"docker.io","repository":"shop-app","tag":"latest","unasked":"the project builds it"}
