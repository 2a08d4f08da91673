about: MinIO 2025-01-20 lost two of four drives; only the metrics of the cluster are kept
origin: made
now: '2026-12-25T10:14:34Z'
params:
  minio_curl: /srv/minio.curl
samples:
  live:
    exit: 0
    stdout: |2-

      {"certs":"","content_type":null,"errormsg":null,"exitcode":0,"filename_effective":null,"ftp_entry_path":null,"http_code":200,"http_connect":0,"http_version":"1.1","local_ip":"127.0.0.1","local_port":50750,"method":"GET","num_certs":0,"num_connects":1,"num_headers":10,"num_redirects":0,"proxy_ssl_verify_result":0,"redirect_url":null,"referer":null,"remote_ip":"127.0.0.1","remote_port":9000,"response_code":200,"scheme":"HTTP","size_download":0,"size_header":370,"size_request":309,"size_upload":0,"speed_download":0,"speed_upload":0,"ssl_verify_result":0,"time_appconnect":0.000000,"time_connect":0.000534,"time_namelookup":0.000029,"time_pretransfer":0.000601,"time_redirect":0.000000,"time_starttransfer":0.001030,"time_total":0.001067,"url":"http://127.0.0.1:9000/minio/health/live","url_effective":"http://127.0.0.1:9000/minio/health/live","urlnum":0,"curl_version":"libcurl/7.88.1 OpenSSL/3.0.19 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13"}
  cluster:
    exit: 0
    stdout: |2-

      {"certs":"","content_type":null,"errormsg":null,"exitcode":0,"filename_effective":null,"ftp_entry_path":null,"http_code":503,"http_connect":0,"http_version":"1.1","local_ip":"127.0.0.1","local_port":50760,"method":"GET","num_certs":0,"num_connects":1,"num_headers":12,"num_redirects":0,"proxy_ssl_verify_result":0,"redirect_url":null,"referer":null,"remote_ip":"127.0.0.1","remote_port":9000,"response_code":503,"scheme":"HTTP","size_download":0,"size_header":451,"size_request":312,"size_upload":0,"speed_download":0,"speed_upload":0,"ssl_verify_result":0,"time_appconnect":0.000000,"time_connect":0.012561,"time_namelookup":0.000026,"time_pretransfer":0.012678,"time_redirect":0.000000,"time_starttransfer":0.014101,"time_total":0.014148,"url":"http://127.0.0.1:9000/minio/health/cluster","url_effective":"http://127.0.0.1:9000/minio/health/cluster","urlnum":0,"curl_version":"libcurl/7.88.1 OpenSSL/3.0.19 zlib/1.2.13 brotli/1.0.9 zstd/1.5.4 libidn2/2.3.3 libpsl/0.21.2 (+libidn2/2.3.3) libssh2/1.10.0 nghttp2/1.52.0 librtmp/2.3 OpenLDAP/2.5.13"}
  metrics:
    exit: 0
    stdout: |
      minio_cluster_capacity_raw_free_bytes{server="127.0.0.1:9000"} 4.294909952e+09
      minio_cluster_capacity_raw_total_bytes{server="127.0.0.1:9000"} 4.294967296e+09
      minio_cluster_capacity_usable_free_bytes{server="127.0.0.1:9000"} 0
      minio_cluster_capacity_usable_total_bytes{server="127.0.0.1:9000"} 0
      minio_cluster_drive_offline_total{server="127.0.0.1:9000"} 0
      minio_cluster_drive_online_total{server="127.0.0.1:9000"} 4
      minio_cluster_drive_total{server="127.0.0.1:9000"} 4
      minio_cluster_health_erasure_set_healing_drives{pool="0",server="127.0.0.1:9000",set="0"} 0
      minio_cluster_health_erasure_set_online_drives{pool="0",server="127.0.0.1:9000",set="0"} 2
      minio_cluster_health_erasure_set_read_quorum{pool="0",server="127.0.0.1:9000",set="0"} 2
      minio_cluster_health_erasure_set_status{pool="0",server="127.0.0.1:9000",set="0"} 0
      minio_cluster_health_erasure_set_write_quorum{pool="0",server="127.0.0.1:9000",set="0"} 3
      minio_cluster_health_status{server="127.0.0.1:9000"} 0
      minio_cluster_nodes_offline_total{server="127.0.0.1:9000"} 0
      minio_cluster_nodes_online_total{server="127.0.0.1:9000"} 1
      minio_cluster_webhook_failed_messages{endpoint="",name="console+http",server="127.0.0.1:9000"} 0
      minio_cluster_webhook_online{endpoint="",name="console+http",server="127.0.0.1:9000"} 1
      minio_cluster_webhook_queue_length{endpoint="",name="console+http",server="127.0.0.1:9000"} 0
      minio_cluster_webhook_total_messages{endpoint="",name="console+http",server="127.0.0.1:9000"} 7
      minio_cluster_write_quorum{server="127.0.0.1:9000"} 3
