about: Podman 4.3 prints only the fields that were asked for
origin: made
now: "2026-12-31T04:29:56Z"
samples:
  podman:
    exit: 0
    stdout: |
      {"Id": "74e593678d153c8359bcefb1d2eed1e09581a23c0fde643c41140d08facf1bdd", "Names": ["web"], "Image": "localhost/lab/busybox:1", "Ports": "", "State": "running", "Status": "Up 2 minutes ago (healthy)", "ExitCode": 0, "StartedAt": 1798691274, "AutoRemove": false,  "Labels": {  } }
      {"Id": "d46ebffe5c94a923bc8233cb524485226334ec454818d93e0daa9e80da76e3fc", "Names": ["queue"], "Image": "localhost/lab/busybox:1", "Ports": "", "State": "running", "Status": "Up 2 minutes ago", "ExitCode": 0, "StartedAt": 1798691277, "AutoRemove": false,  "Labels": {  } }
      {"Id": "62cab42effdc3fa9d4b6647023ea2246e7acaec98d3c1717219d45b0b9baacec", "Names": ["job"], "Image": "localhost/lab/busybox:1", "Ports": "", "State": "exited", "Status": "Exited (3) 7 seconds ago", "ExitCode": 3, "StartedAt": 1798691390, "AutoRemove": false,  "Labels": {  "com.docker.compose.project": "shop"  } }
  died:
    exit: 0
    stdout: |
      {"ID": "62cab42effdc3fa9d4b6647023ea2246e7acaec98d3c1717219d45b0b9baacec" }
  docker:
    status: absent
  ended:
    status: absent
  usage:
    status: absent
