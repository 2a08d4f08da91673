about: one registry refuses for a night, and another is still being asked
origin: written
now: 2026-11-22T01:00:00Z
samples:
  images:
    exit: 0
    stdout: |
      {"answer":{"asked":"1795222800","candidates":[],"error":"it limits the number of requests (HTTP 429)","version":"1.27"},"directory":"/srv/web","image":"nginx:1.27","name":"web","registry":"docker.io","repository":"nginx","tag":"1.27"}
      {"directory":"/srv/web","image":"ghcr.io/example/site:latest","name":"web","registry":"ghcr.io","repository":"ghcr.io/example/site","tag":"latest"}
