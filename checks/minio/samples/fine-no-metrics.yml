about: MinIO 2025-01-20 without a token, which is the default
origin: made
now: '2026-12-25T10:13:29Z'
samples:
  live:
    exit: 0
    stdout: |2-

      {"certs":"","content_type":null,"errormsg":null,"exitcode":0,"filename_effective":null,"ftp_entry_path":null,"http_code":200,"http_connect":0,"http_version":"1.1","local_ip":"127.0.0.1","local_port":52134,"method":"GET","num_certs":0,"num_connects":1,"num_headers":10,"num_redirects":0,"proxy_ssl_verify_result":0,"redirect_url":null,"referer":null,"remote_ip":"127.0.0.1","remote_port":9000,"response_code":200,"scheme":"HTTP","size_download":0,"size_header":370,"size_request":95,"size_upload":0,"speed_download":0,"speed_upload":0,"ssl_verify_result":0,"time_appconnect":0.000000,"time_connect":0.000501,"time_namelookup":0.000027,"time_pretransfer":0.000568,"time_redirect":0.000000,"time_starttransfer":0.001339,"time_total":0.001418,"url":"http://127.0.0.1:9000/minio/health/live","url_effective":"http://127.0.0.1:9000/minio/health/live","urlnum":0,"curl_version":"libcurl/7.88.1 OpenSSL/3.0.19 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13"}
  cluster:
    exit: 0
    stdout: |2-

      {"certs":"","content_type":null,"errormsg":null,"exitcode":0,"filename_effective":null,"ftp_entry_path":null,"http_code":200,"http_connect":0,"http_version":"1.1","local_ip":"127.0.0.1","local_port":52146,"method":"GET","num_certs":0,"num_connects":1,"num_headers":12,"num_redirects":0,"proxy_ssl_verify_result":0,"redirect_url":null,"referer":null,"remote_ip":"127.0.0.1","remote_port":9000,"response_code":200,"scheme":"HTTP","size_download":0,"size_header":434,"size_request":98,"size_upload":0,"speed_download":0,"speed_upload":0,"ssl_verify_result":0,"time_appconnect":0.000000,"time_connect":0.001639,"time_namelookup":0.000030,"time_pretransfer":0.005243,"time_redirect":0.000000,"time_starttransfer":0.005300,"time_total":0.005360,"url":"http://127.0.0.1:9000/minio/health/cluster","url_effective":"http://127.0.0.1:9000/minio/health/cluster","urlnum":0,"curl_version":"libcurl/7.88.1 OpenSSL/3.0.19 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13"}
  metrics:
    exit: 0
    stdout: |
      {"Code":"AccessDenied","Message":"Access Denied. (Authentication failed, check your access credentials)","Resource":"/minio/v2/metrics/cluster","RequestId":"18F4778F7868ABEC","HostId":"dd9025bab4ad464b049177c95eb6ebf374d3b3fd1af9251148b658df7ac2e3e8"}
