about: the highest tag is too new, so the one before it is offered
origin: written
now: 2026-11-22T01:00:00Z
samples:
  images:
    exit: 0
    stdout: |
      {"answer":{"asked":"1795305600","candidates":[{"class":"patch","digest":"sha256:52192bf2e35d457fad7ace83375ca567500b00fe067f15fd2062d64c907733f8","seen":"1795222800","tag":"v3.2.2","verb":"patch","version":"3.2.2"},{"class":"patch","digest":"sha256:68d00ea8c9bbaf269e51350d25ffee59f8e7a433666e549245a52a9245fbf341","seen":"1794877200","tag":"v3.2.1","verb":"patch","version":"3.2.1"}],"version":"3.2.0"},"directory":"/srv/proxy","image":"traefik:v3.2.0","in":["compose.yaml"],"name":"proxy","registry":"docker.io","repository":"traefik","tag":"v3.2.0"}
