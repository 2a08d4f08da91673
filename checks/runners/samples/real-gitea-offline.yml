about: "Gitea 1.25.5 has two runners that have registered, but never asked for a job"
origin: made
now: "2027-01-01T09:02:49Z"
params:
  runner_apis:
  - name: gitea
    url: "http://127.0.0.1:3000/api/v1/admin/actions/runners"
    curl: /etc/gitea.curl
  name: web1
samples:
  services:
    exit: 0
    stdout: |
      Id=gitlab-runner.service
      LoadState=not-found
      ActiveState=inactive
      SubState=dead

      Id=act_runner.service
      LoadState=not-found
      ActiveState=inactive
      SubState=dead

      Id=act-runner.service
      LoadState=not-found
      ActiveState=inactive
      SubState=dead

      Id=gitea-act-runner.service
      LoadState=not-found
      ActiveState=inactive
      SubState=dead

      Id=forgejo-runner.service
      LoadState=not-found
      ActiveState=inactive
      SubState=dead
  verify:
    status: absent
  api:
    each:
    - name: gitea
      exit: 0
      stdout: |-
        {"runners":[{"id":2,"name":"build2","status":"offline","busy":false,"ephemeral":false,"labels":[{"id":0,"name":"linux","type":"custom"}]},{"id":1,"name":"build1","status":"offline","busy":false,"ephemeral":false,"labels":[{"id":0,"name":"linux","type":"custom"}]}],"total_count":2}

        {"certs":"","content_type":"application/json;charset=utf-8","errormsg":null,"exitcode":0,"filename_effective":null,"ftp_entry_path":null,"http_code":200,"http_connect":0,"http_version":"1.1","local_ip":"127.0.0.1","local_port":51714,"method":"GET","num_certs":0,"num_connects":1,"num_headers":6,"num_redirects":0,"proxy_ssl_verify_result":0,"redirect_url":null,"referer":null,"remote_ip":"127.0.0.1","remote_port":3000,"response_code":200,"scheme":"HTTP","size_download":282,"size_header":251,"size_request":169,"size_upload":0,"speed_download":9232,"speed_upload":0,"ssl_verify_result":0,"time_appconnect":0.000000,"time_connect":0.000353,"time_namelookup":0.000018,"time_pretransfer":0.000399,"time_redirect":0.000000,"time_starttransfer":0.030490,"time_total":0.030543,"url":"http://127.0.0.1:3000/api/v1/admin/actions/runners","url_effective":"http://127.0.0.1:3000/api/v1/admin/actions/runners","urlnum":0,"curl_version":"libcurl/7.88.1 OpenSSL/3.0.22 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13"}
