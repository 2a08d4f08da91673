about: the watermarks are turned off
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  health:
    exit: 0
    stdout: |
      {"cluster_name": "logs", "status": "green", "number_of_nodes": 1, "unassigned_shards": 0, "timed_out": false}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  allocation:
    exit: 0
    stdout: |
      [{"node": "es1", "node.role": "dm", "disk.total": "107374182400", "disk.avail": "8589934592"}]
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
  settings:
    exit: 0
    stdout: |
      {"persistent": {"cluster.routing.allocation.disk.threshold_enabled": "false"}, "transient": {}, "defaults": {"cluster.routing.allocation.disk.watermark.low": "85%", "cluster.routing.allocation.disk.watermark.low.max_headroom": "200GB", "cluster.routing.allocation.disk.watermark.high": "90%", "cluster.routing.allocation.disk.watermark.high.max_headroom": "150GB", "cluster.routing.allocation.disk.watermark.flood_stage": "95%", "cluster.routing.allocation.disk.watermark.flood_stage.max_headroom": "100GB"}}
      {"errormsg": null, "exitcode": 0, "http_code": 200, "time_total": 0.01}
