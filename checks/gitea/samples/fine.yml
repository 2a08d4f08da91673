about: Gitea 1.25.5
origin: made
now: '2026-12-25T10:13:23Z'
samples:
  health:
    exit: 0
    stdout: |-
      {
        "status": "pass",
        "description": "Gitea: Git with a cup of tea",
        "checks": {
          "cache:ping": [
            {
              "status": "pass",
              "time": "2026-12-25T10:13:23Z"
            }
          ],
          "database:ping": [
            {
              "status": "pass",
              "time": "2026-12-25T10:13:23Z"
            }
          ]
        }
      }
      {"certs":"","content_type":"application/json","errormsg":null,"exitcode":0,"filename_effective":null,"ftp_entry_path":null,"http_code":200,"http_connect":0,"http_version":"1.1","local_ip":"127.0.0.1","local_port":55360,"method":"GET","num_certs":0,"num_connects":1,"num_headers":3,"num_redirects":0,"proxy_ssl_verify_result":0,"redirect_url":null,"referer":null,"remote_ip":"127.0.0.1","remote_port":3000,"response_code":200,"scheme":"HTTP","size_download":308,"size_header":109,"size_request":89,"size_upload":0,"speed_download":284395,"speed_upload":0,"ssl_verify_result":0,"time_appconnect":0.000000,"time_connect":0.000241,"time_namelookup":0.000028,"time_pretransfer":0.000298,"time_redirect":0.000000,"time_starttransfer":0.001034,"time_total":0.001083,"url":"http://127.0.0.1:3000/api/healthz","url_effective":"http://127.0.0.1:3000/api/healthz","urlnum":0,"curl_version":"libcurl/7.88.1 OpenSSL/3.0.19 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13"}
  search:
    exit: 0
    stdout: |-
      {"ok":true,"data":[]}

      {"certs":"","content_type":"application/json;charset=utf-8","errormsg":null,"exitcode":0,"filename_effective":null,"ftp_entry_path":null,"http_code":200,"http_connect":0,"http_version":"1.1","local_ip":"127.0.0.1","local_port":55376,"method":"GET","num_certs":0,"num_connects":1,"num_headers":8,"num_redirects":0,"proxy_ssl_verify_result":0,"redirect_url":null,"referer":null,"remote_ip":"127.0.0.1","remote_port":3000,"response_code":200,"scheme":"HTTP","size_download":22,"size_header":314,"size_request":105,"size_upload":0,"speed_download":2172,"speed_upload":0,"ssl_verify_result":0,"time_appconnect":0.000000,"time_connect":0.000269,"time_namelookup":0.000031,"time_pretransfer":0.000335,"time_redirect":0.000000,"time_starttransfer":0.010047,"time_total":0.010127,"url":"http://127.0.0.1:3000/api/v1/repos/search?limit=1","url_effective":"http://127.0.0.1:3000/api/v1/repos/search?limit=1","urlnum":0,"curl_version":"libcurl/7.88.1 OpenSSL/3.0.19 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13"}
