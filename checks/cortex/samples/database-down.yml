about: Cortex answers with a server error
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  status:
    exit: 0
    stdout: "{\"type\":\"SearchError\",\"message\":\"x\"}\n{\"content_type\":\"application/json\",\"errormsg\":null,\"exitcode\":0,\"http_code\":500,\"http_version\":\"1.1\",\"remote_ip\":\"127.0.0.1\",\"size_download\":0,\"ssl_verify_result\":0,\"time_total\":0.012,\"url\":\"http://127.0.0.1/\"}"
