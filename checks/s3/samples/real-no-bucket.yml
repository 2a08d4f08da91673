about: "MinIO 2025-01-20 does not have the bucket"
origin: made
now: "2027-01-01T09:02:49Z"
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
      exit: 0
      stdout: |-
        <?xml version="1.0" encoding="UTF-8"?>
        <Error><Code>AccessDenied</Code><Message>Access Denied.</Message><Resource>/</Resource><RequestId>18F699C449397A0D</RequestId><HostId>dd9025bab4ad464b049177c95eb6ebf374d3b3fd1af9251148b658df7ac2e3e8</HostId></Error>
        {"certs":"","content_type":"application/xml","errormsg":null,"exitcode":0,"filename_effective":null,"ftp_entry_path":null,"http_code":403,"http_connect":0,"http_version":"1.1","local_ip":"127.0.0.1","local_port":56590,"method":"GET","num_certs":0,"num_connects":1,"num_headers":14,"num_redirects":0,"proxy_ssl_verify_result":0,"redirect_url":null,"referer":null,"remote_ip":"127.0.0.1","remote_port":9000,"response_code":403,"scheme":"HTTP","size_download":254,"size_header":487,"size_request":78,"size_upload":0,"speed_download":218400,"speed_upload":0,"ssl_verify_result":0,"time_appconnect":0.000000,"time_connect":0.000133,"time_namelookup":0.000020,"time_pretransfer":0.000168,"time_redirect":0.000000,"time_starttransfer":0.001125,"time_total":0.001163,"url":"http://127.0.0.1:9000/","url_effective":"http://127.0.0.1:9000/","urlnum":0,"curl_version":"libcurl/7.88.1 OpenSSL/3.0.22 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13"}
    - name: bucket
      exit: 0
      stdout: |-
        <?xml version="1.0" encoding="UTF-8"?>
        <Error><Code>NoSuchBucket</Code><Message>The specified bucket does not exist</Message><BucketName>backups</BucketName><Resource>/backups</Resource><RequestId>18F699C44A0F9359</RequestId><HostId>dd9025bab4ad464b049177c95eb6ebf374d3b3fd1af9251148b658df7ac2e3e8</HostId></Error>
        {"certs":"","content_type":"application/xml","errormsg":null,"exitcode":0,"filename_effective":null,"ftp_entry_path":null,"http_code":404,"http_connect":0,"http_version":"1.1","local_ip":"127.0.0.1","local_port":56606,"method":"GET","num_certs":0,"num_connects":1,"num_headers":14,"num_redirects":0,"proxy_ssl_verify_result":0,"redirect_url":null,"referer":null,"remote_ip":"127.0.0.1","remote_port":9000,"response_code":404,"scheme":"HTTP","size_download":314,"size_header":487,"size_request":312,"size_upload":0,"speed_download":61556,"speed_upload":0,"ssl_verify_result":0,"time_appconnect":0.000000,"time_connect":0.000121,"time_namelookup":0.000017,"time_pretransfer":0.000811,"time_redirect":0.000000,"time_starttransfer":0.005065,"time_total":0.005101,"url":"http://127.0.0.1:9000/backups","url_effective":"http://127.0.0.1:9000/backups","urlnum":0,"curl_version":"libcurl/7.88.1 OpenSSL/3.0.22 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13"}
