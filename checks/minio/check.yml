title: MinIO
about: >
  Asks MinIO whether it is alive and has write quorum, and reads its metrics for drives, nodes and space.
system: MinIO
list: 5
applies: {tags: [minio]}
every: 2m
fail_after: 2
params:
  minio_url: {type: text, default: "http://127.0.0.1:9000", help: the address of MinIO}
  minio_curl: {type: text, default: /dev/null,
    help: a curl config file on the host with a CA certificate or the token for the metrics}
  minio_warn: {type: number, unit: percent, default: 80, help: warn when the storage is this full}
  minio_crit: {type: number, unit: percent, default: 90, help: critical when the storage is this full}
commands:
  live:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{minio_curl}", -w, "\\n%{json}",
      "{minio_url}/minio/health/live"]
    exits: any
    timeout: 15s
    read: http
  cluster:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{minio_curl}", -w, "\\n%{json}",
      "{minio_url}/minio/health/cluster"]
    exits: any
    timeout: 15s
    read: http
  metrics:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{minio_curl}",
      "{minio_url}/minio/v2/metrics/cluster"]
    optional: true
    timeout: 15s
    cap: 1M
    read: {type: openmetrics, empty: true}
facts: |
  ([.metrics.value[]? | {key: (.name | ltrimstr("minio_cluster_")), value}] | from_entries) as $cluster
  | {failure: ([.live, .cluster | curl_failure | select(. != null)] | first),
     live: .live.value.code, quorum: .cluster.value.code,
     # MinIO answers with a status and no text.
     strange: any(.live, .cluster | select(.status == "ran") | .value;
       .code < 500 and (.code != 200 or .text != "")),
     # Older versions call drives disks.
     drives: ($cluster.drive_online_total // $cluster.disk_online_total),
     drives_offline: ($cluster.drive_offline_total // $cluster.disk_offline_total // 0),
     nodes_offline: ($cluster.nodes_offline_total // 0), free: $cluster.capacity_usable_free_bytes,
     used: (if $cluster.capacity_usable_total_bytes > 0
            then 1 - $cluster.capacity_usable_free_bytes / $cluster.capacity_usable_total_bytes else null end)}
  | .had_metrics = (.drives != null or $previous.had_metrics == true)
rules:
  - when: .quorum >= 500
    state: crit
    say: >
      "no write quorum: MinIO cannot store anything" +
      if .drives_offline > 0 then " (\(.drives_offline | count_text("drive"; "drives")) offline)" else "" end
  - when: .live >= 500
    state: crit
    say: '"MinIO answers HTTP \(.live)"'
  - when: .failure == null and .strange
    state: unknown
    say: '"the answer is not from MinIO: check minio_url"'
  - when: .had_metrics and .drives == null and .quorum == 200 and is_set($params; "minio_curl")
    state: unknown
    say: '"drives and space can no longer be read: renew the token in minio_curl"'
  - when: .nodes_offline > 0
    state: warn
    say: '"\(.nodes_offline | count_text("node"; "nodes")) offline"'
  - when: .drives_offline > 0 and .quorum < 500
    state: warn
    say: '"\(.drives_offline | count_text("drive"; "drives")) offline: less redundancy"'
  - when: .used >= $params.minio_crit / 100
    state: crit
    say: '"\(.used | percent) full"'
  - when: .used >= $params.minio_warn / 100 and .used < $params.minio_crit / 100
    state: warn
    say: '"\(.used | percent) full"'
items: '[.failure | named("minio")]'
ok: >
  "running, with write quorum" +
  if .drives == null then "; drives and space are not checked: that needs a token in minio_curl"
  else ", \(.drives | count_text("drive"; "drives")) online" end
metrics:
  - {name: used, unit: ratio, full: 1, value: .used}
  - {name: free, unit: bytes, value: .free}
detect: {paths: [/usr/local/bin/minio, /usr/bin/minio], units: [minio.service]}
