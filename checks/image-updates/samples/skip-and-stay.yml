about: one version is skipped, and the series is fixed
origin: written
now: 2026-11-22T01:00:00Z
params: {"image_skip": ["traefik:v3.1.2"], "image_series": ["traefik:3.1"]}
samples:
  images:
    exit: 0
    stdout: |
      {"answer":{"asked":"1795305600","candidates":[{"class":"major","digest":"sha256:a5eff320f07dc8f9ae98a955fde5fb6fd6fd66cc949db40698db03c9db33f946","seen":"1794877200","tag":"v4.0.0","verb":"update","version":"4.0.0"},{"class":"minor","digest":"sha256:1ff0255587f8e20675912b4ce281d0b69ddbac801e4807b22f62278dc8a4fd8e","seen":"1794877200","tag":"v3.10.0","verb":"update","version":"3.10.0"},{"class":"patch","digest":"sha256:84df580aa70c1831d9fdff124017dabad770bf51a40f608bdbe3bbc675f765e8","seen":"1794877200","tag":"v3.1.2","verb":"patch","version":"3.1.2"},{"class":"patch","digest":"sha256:192b872df68ce7836d05cc66426fcc0d02db907a33db0ae710e135041a46e365","seen":"1794877200","tag":"v3.1.1","verb":"patch","version":"3.1.1"}],"version":"3.1.0"},"directory":"/srv/proxy","image":"traefik:v3.1.0","in":["compose.yaml"],"name":"proxy","registry":"docker.io","repository":"traefik","tag":"v3.1.0"}
