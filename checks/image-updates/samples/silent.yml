about: a registry has not answered for more than a week
origin: written
now: 2026-11-22T01:00:00Z
samples:
  images:
    exit: 0
    stdout: |
      {"answer":{"asked":"1794618000","candidates":[],"error":"it does not answer","version":"1.27"},"directory":"/srv/web","image":"nginx:1.27","name":"web","registry":"docker.io","repository":"nginx","tag":"1.27"}
