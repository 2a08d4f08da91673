about: the server accepts the connection but does not answer
origin: written
now: 2026-11-22T03:00:00Z
samples:
  health:
    exit: 28
    stdout: "\n{\"content_type\":null,\"errormsg\":\"Operation timed out after 10001 milliseconds with 0 bytes received\",\"exitcode\":28,\"filename_effective\":null,\"ftp_entry_path\":null,\"http_code\":0,\"http_connect\":0,\"http_version\":\"1.1\",\"local_ip\":\"\",\"local_port\":0,\"method\":\"GET\",\"num_connects\":1,\"num_headers\":6,\"num_redirects\":0,\"proxy_ssl_verify_result\":0,\"redirect_url\":null,\"referer\":null,\"remote_ip\":\"\",\"remote_port\":0,\"response_code\":0,\"scheme\":\"HTTP\",\"size_download\":0,\"size_header\":180,\"size_request\":90,\"size_upload\":0,\"speed_download\":0,\"speed_upload\":0,\"ssl_verify_result\":0,\"time_appconnect\":0.0,\"time_connect\":0.0002,\"time_namelookup\":5e-05,\"time_pretransfer\":0.0003,\"time_redirect\":0.0,\"time_starttransfer\":0.0041,\"time_total\":0.0042,\"url\":\"http://127.0.0.1/\",\"urlnum\":0,\"url_effective\":\"http://127.0.0.1/\",\"curl_version\":\"libcurl/7.88.1\"}"
    stderr: |
      curl: (28) Operation timed out after 10001 milliseconds with 0 bytes received
  search: {status: absent}
