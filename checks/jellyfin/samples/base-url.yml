about: Jellyfin has the base URL /films
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  health:
    exit: 0
    stdout: |2

      {"errormsg": null, "exitcode": 0, "http_code": 302, "time_total": 0.01, "redirect_url": "http://127.0.0.1:8096/films/health"}
  info:
    exit: 0
    stdout: |2

      {"errormsg": null, "exitcode": 0, "http_code": 302, "time_total": 0.01}
