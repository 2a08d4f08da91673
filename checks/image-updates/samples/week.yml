about: a week's updates, with two major versions
origin: written
now: 2026-11-22T01:00:00Z
samples:
  images:
    exit: 0
    stdout: |
      {"answer":{"asked":"1795305600","candidates":[{"class":"minor","digest":"sha256:6330934d27a6fc5a39eb1570e5242f2425914668f224435f7a32b1d3cab412d7","notes":"https://github.com/example/photos/releases","seen":"1794877200","tag":"v2.4.0","verb":"update","version":"2.4.0"}],"version":"2.3.1"},"directory":"/srv/photos","image":"ghcr.io/example/server:v2.3.1","in":["compose.yaml"],"name":"photos","registry":"ghcr.io","repository":"ghcr.io/example/server","tag":"v2.3.1"}
      {"answer":{"asked":"1795305600","candidates":[{"class":"minor","digest":"sha256:6330934d27a6fc5a39eb1570e5242f2425914668f224435f7a32b1d3cab412d7","notes":"https://github.com/example/photos/releases","seen":"1794877200","tag":"v2.4.0","verb":"update","version":"2.4.0"}],"version":"2.3.1"},"directory":"/srv/photos","image":"ghcr.io/example/worker:v2.3.1","in":["compose.yaml"],"name":"photos","registry":"ghcr.io","repository":"ghcr.io/example/worker","tag":"v2.3.1"}
      {"answer":{"asked":"1795305600","candidates":[{"class":"major","digest":"sha256:da250dbc2a0fbe6fa237e1674f25202b5d820d6348e854ae0558cbbce6ab23fb","seen":"1794877200","tag":"17.2","verb":"update","version":"17.2"}],"database":"1","version":"16.4"},"directory":"/srv/photos","image":"postgres:16.4","in":["compose.yaml"],"name":"photos","registry":"docker.io","repository":"postgres","tag":"16.4"}
      {"answer":{"asked":"1795305600","candidates":[{"class":"major","digest":"sha256:1ade8c327b9ab55005eaa5937a04dabab74201e1802d2769fa3aa32e0cb81353","seen":"1794877200","tag":"v3.2.0","verb":"update","version":"3.2.0"},{"class":"patch","digest":"sha256:477005dcd3292f1fe45762b9ea061cf0fbb19565827eba633ffd181a6b2d2f0a","seen":"1794877200","tag":"v2.11.9","verb":"patch","version":"2.11.9"}],"version":"2.11.8"},"directory":"/srv/proxy","image":"traefik:v2.11.8","in":["compose.yaml"],"name":"proxy","registry":"docker.io","repository":"traefik","tag":"v2.11.8"}
