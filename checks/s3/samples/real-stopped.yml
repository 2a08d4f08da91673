about: "MinIO has been stopped"
origin: made
now: "2027-01-01T09:02:53Z"
params:
  s3_endpoints:
  - name: anonymous
    url: "http://127.0.0.1:9000/"
  - name: bucket
    url: "http://127.0.0.1:9000/backups"
    curl: /etc/s3.curl
  name: web1
samples:
  endpoint:
    each:
    - name: anonymous
      exit: 7
      stdout: "\n{\"certs\":\"\",\"content_type\":null,\"errormsg\":\"Failed to connect to 127.0.0.1 port 9000 after 0 ms: Couldn't connect to server\",\"exitcode\":7,\"filename_effective\":null,\"ftp_entry_path\":null,\"http_code\":0,\"http_connect\":0,\"http_version\":\"0\",\"local_ip\":\"\",\"local_port\":0,\"method\":\"GET\",\"num_certs\":0,\"num_connects\":0,\"num_headers\":0,\"num_redirects\":0,\"proxy_ssl_verify_result\":0,\"redirect_url\":null,\"referer\":null,\"remote_ip\":\"\",\"remote_port\":0,\"response_code\":0,\"scheme\":null,\"size_download\":0,\"size_header\":0,\"size_request\":0,\"size_upload\":0,\"speed_download\":0,\"speed_upload\":0,\"ssl_verify_result\":0,\"time_appconnect\":0.000000,\"time_connect\":0.000000,\"time_namelookup\":0.000021,\"time_pretransfer\":0.000000,\"time_redirect\":0.000000,\"time_starttransfer\":0.000000,\"time_total\":0.000141,\"url\":\"http://127.0.0.1:9000/\",\"url_effective\":\"http://127.0.0.1:9000/\",\"urlnum\":0,\"curl_version\":\"libcurl/7.88.1 OpenSSL/3.0.22 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13\"}"
      stderr: |
        curl: (7) Failed to connect to 127.0.0.1 port 9000 after 0 ms: Couldn't connect to server
    - name: bucket
      exit: 7
      stdout: "\n{\"certs\":\"\",\"content_type\":null,\"errormsg\":\"Failed to connect to 127.0.0.1 port 9000 after 0 ms: Couldn't connect to server\",\"exitcode\":7,\"filename_effective\":null,\"ftp_entry_path\":null,\"http_code\":0,\"http_connect\":0,\"http_version\":\"0\",\"local_ip\":\"\",\"local_port\":0,\"method\":\"GET\",\"num_certs\":0,\"num_connects\":0,\"num_headers\":0,\"num_redirects\":0,\"proxy_ssl_verify_result\":0,\"redirect_url\":null,\"referer\":null,\"remote_ip\":\"\",\"remote_port\":0,\"response_code\":0,\"scheme\":null,\"size_download\":0,\"size_header\":0,\"size_request\":0,\"size_upload\":0,\"speed_download\":0,\"speed_upload\":0,\"ssl_verify_result\":0,\"time_appconnect\":0.000000,\"time_connect\":0.000000,\"time_namelookup\":0.000020,\"time_pretransfer\":0.000000,\"time_redirect\":0.000000,\"time_starttransfer\":0.000000,\"time_total\":0.000122,\"url\":\"http://127.0.0.1:9000/backups\",\"url_effective\":\"http://127.0.0.1:9000/backups\",\"urlnum\":0,\"curl_version\":\"libcurl/7.88.1 OpenSSL/3.0.22 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13\"}"
      stderr: |
        curl: (7) Failed to connect to 127.0.0.1 port 9000 after 0 ms: Couldn't connect to server
