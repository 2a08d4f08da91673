about: a password, as in the reference
origin: made
now: "2026-12-29T03:30:00Z"
secrets: [Zq81hunterX]
samples:
  tree:
    exit: 0
    stdout: |
      opsdeck-host 1
      entry public 81a4 0 0 /srv/wiki/compose.yaml
      id 8a2f4ad6e19006bb /srv/wiki/compose.yaml
      sum a4c9a1d3b5b2948f0deb6744a0ec9823e07468b7d2894a8810ffc7bae304ce18 /srv/wiki/compose.yaml
      data c2VydmljZXM6CiAgZGI6CiAgICBpbWFnZTogMTI3LjAuMC4xOjUwMDAvYXBwOjEKICAgIG5ldHdvcmtfbW9kZTogbm9uZQogICAgZW52aXJvbm1lbnQ6CiAgICAgIERCX1BBU1NXT1JEOiBacTgxaHVudGVyWAogIGJhY2t1cDoKICAgIGltYWdlOiAxMjcuMC4wLjE6NTAwMC9hcHA6MQogICAgbmV0d29ya19tb2RlOiBub25lCiAgICBwcml2aWxlZ2VkOiB0cnVlCiAgICB2b2x1bWVzOgogICAgICAtIC92YXIvcnVuL2RvY2tlci5zb2NrOi92YXIvcnVuL2RvY2tlci5zb2NrCg== /srv/wiki/compose.yaml
      end
  projects:
    exit: 0
    stdout: |
      [{"Name":"wiki","Status":"running(1)","ConfigFiles":"/srv/wiki/compose.yaml"}]
reference:
  compose-files: |
    DB_PASSWORD of services.db in /srv/wiki/compose.yaml
