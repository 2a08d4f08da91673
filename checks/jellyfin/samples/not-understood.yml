about: the answer has no HTTP status
origin: written
now: '2026-11-22T03:00:00Z'
samples:
  health:
    exit: 0
    stdout: |
      Some other text
  info:
    exit: 0
    stdout: |-
      {"LocalAddress":"http://192.0.2.20:8096","ServerName":"media","Version":"10.10.3","ProductName":"Jellyfin Server","OperatingSystem":"","Id":"0c2f6b","StartupWizardCompleted":true}
      {"content_type":"application/json","errormsg":null,"exitcode":0,"filename_effective":null,"ftp_entry_path":null,"http_code":200,"http_connect":0,"http_version":"1.1","local_ip":"127.0.0.1","local_port":53124,"method":"GET","num_connects":1,"num_headers":6,"num_redirects":0,"proxy_ssl_verify_result":0,"redirect_url":null,"referer":null,"remote_ip":"127.0.0.1","remote_port":3000,"response_code":200,"scheme":"HTTP","size_download":179,"size_header":180,"size_request":90,"size_upload":0,"speed_download":0,"speed_upload":0,"ssl_verify_result":0,"time_appconnect":0.0,"time_connect":0.0002,"time_namelookup":5e-05,"time_pretransfer":0.0003,"time_redirect":0.0,"time_starttransfer":0.0041,"time_total":0.0042,"url":"http://127.0.0.1/","urlnum":0,"url_effective":"http://127.0.0.1/","curl_version":"libcurl/7.88.1"}
