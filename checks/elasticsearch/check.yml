title: Elasticsearch
about: >
  Cluster health, unassigned shards, and how close each node's disk is to the watermarks. Above the low one,
  Elasticsearch places no new shards; above the high one, it moves shards away; above the flood stage, it makes indices
  read-only. Works for OpenSearch too.
system: Elasticsearch
source: "elasticsearch-specification at 9d9b9a521: cluster/health, cat/allocation; elasticsearch at 14b3530038d2: the reference of the disk settings"
list: 5
applies: {tags: [elasticsearch]}
every: 60s
params:
  elasticsearch_url: {type: text, default: "http://127.0.0.1:9200", help: the address of Elasticsearch}
  elasticsearch_yellow: {type: bool, default: false, help: "true if a yellow cluster is fine, as with a single node"}
  elasticsearch_curl_config: {type: text, default: /dev/null,
    help: "a curl config file on the host, for read-only credentials or a CA certificate"}
commands:
  health:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{elasticsearch_curl_config}",
           -w, "\\n%{json}", "{elasticsearch_url}/_cluster/health"]
    exits: any
    read: http
    timeout: 15s
  allocation:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{elasticsearch_curl_config}",
           -w, "\\n%{json}", "{elasticsearch_url}/_cat/allocation?format=json&bytes=b"]
    exits: any
    read: http
    cap: 1M
    timeout: 15s
    optional: true
  settings:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{elasticsearch_curl_config}",
           -w, "\\n%{json}", "{elasticsearch_url}/_cluster/settings\
            ?include_defaults=true&flat_settings=true"]
    exits: any
    read: http
    cap: 2M
    timeout: 15s
    optional: true
facts: |
  # The bytes of a size such as "20gb".
  def size: ascii_downcase | rtrimstr("b")
    | num // ((.[:-1] | num) * pow(1024; {k: 1, m: 2, g: 3, t: 4, p: 5}[.[-1:]]));
  # The share that "85%" or "0.85" stands for, or null for a size.
  def share: if endswith("%") then (rtrimstr("%") | num) / 100 else num end;
  # A node whose only data role is "frozen" fills its disk with a cache.
  def is_frozen: .["node.role"] // "" | contains("f") and (test("[cdhsw]") | not);
  (.settings | body_object) as $settings
  | def chosen($name): "cluster.routing.allocation.disk.\($name)" as $key | $settings | .transient[$key] // .persistent[$key];
  def setting($name): chosen($name) // $settings.defaults["cluster.routing.allocation.disk.\($name)"];
  # The most free space that a watermark demands, if there is a limit. Setting the watermark removes the default.
  def headroom($name): "\($name).max_headroom" | if chosen($name) then chosen(.) else setting(.) end | values | size | select(. >= 0);
  # The share of a disk that may be used. A watermark is either that share or the space to keep free.
  def watermark($level; $default; $total): "watermark.\($level)" as $name | setting($name) // $default
    | if share then [share, 1 - headroom($name) / $total] | max else 1 - size / $total end;
  {trouble: (.health | http_problem("elasticsearch"; .number_of_nodes != null)),
   cluster: (.health | body_object),
   yellow_ok: $params.elasticsearch_yellow,
   disks: [.allocation.value.body | arrays[] | select(.["disk.total"]) | (.["disk.total"] | num) as $total
     | {name: .node, used: (1 - (.["disk.avail"] | num) / $total),
        exempt: (is_frozen or setting("threshold_enabled") == "false"), low: watermark("low"; "85%"; $total),
        high: watermark("high"; "90%"; $total), flood: watermark("flood_stage"; "95%"; $total)}]}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .cluster.status == "red"
    state: crit
    say: '"the cluster is red: primary shards are missing, some data is unavailable"'
  - when: .cluster.status == "yellow" and (.yellow_ok | not)
    state: warn
    say: '"the cluster is yellow: \(.cluster.unassigned_shards | count_text("shard is"; "shards are")) unassigned"'
  - when: .cluster.status | IN("unknown", "unavailable")
    state: unknown
    say: '"the health of the cluster is \(.cluster.status)"'
  - when: .cluster.timed_out
    state: warn
    say: '"the master node did not answer in time"'
items: |
  [.disks[] | "disk \(.used | percent) full" as $full
   | {name} + if .exempt then ok("\($full), the watermarks do not apply")
     elif .used >= .flood then crit("\($full), above the flood stage: indices are read-only")
     elif .used >= .high then crit("\($full), above the high watermark: shards are moved away")
     elif .used >= .low then warn("\($full), above the low watermark: no new shards")
     else ok($full) end]
ok: >
  .cluster.number_of_nodes as $nodes
  | "cluster \(.cluster.cluster_name) is \(.cluster.status), \($nodes | count_text("node"; "nodes"))"
    + (if all(.disks[]; .exempt) then "" else ", all disks below the watermarks" end)
metrics:
  - {name: unassigned, unit: count, value: .cluster.unassigned_shards}
  - {name: nodes, unit: count, value: .cluster.number_of_nodes}
  - {name: pending_tasks, unit: count, value: .cluster.number_of_pending_tasks}
  - {name: disk, unit: ratio, full: 1, value: .disks | by_name(.used)}
detect: {paths: [/usr/share/elasticsearch/bin/elasticsearch, /usr/share/opensearch/bin/opensearch],
  units: [elasticsearch.service, opensearch.service]}
