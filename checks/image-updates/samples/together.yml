about: only one of two images with the same version has a release
origin: written
now: 2026-11-22T01:00:00Z
samples:
  images:
    exit: 0
    stdout: |
      {"answer":{"asked":"1795305600","candidates":[{"class":"minor","digest":"sha256:6330934d27a6fc5a39eb1570e5242f2425914668f224435f7a32b1d3cab412d7","seen":"1794877200","tag":"v2.4.0","verb":"update","version":"2.4.0"}],"version":"2.3.1"},"directory":"/srv/photos","image":"ghcr.io/example/server:v2.3.1","in":["compose.yaml"],"name":"photos","registry":"ghcr.io","repository":"ghcr.io/example/server","tag":"v2.3.1"}
      {"answer":{"asked":"1795305600","candidates":[],"version":"2.3.1"},"directory":"/srv/photos","image":"ghcr.io/example/worker:v2.3.1","name":"photos","registry":"ghcr.io","repository":"ghcr.io/example/worker","tag":"v2.3.1"}
