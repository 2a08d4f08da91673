about: the password comes from the env file
origin: made
now: "2026-12-29T03:30:00Z"
samples:
  tree:
    exit: 0
    stdout: |
      opsdeck-host 1
      entry public 81a4 0 0 /srv/wiki/compose.yaml
      id 6f084f1f50738486 /srv/wiki/compose.yaml
      sum 919102dfe1c0901db780bc2801503388811ef5d0f933829fb93a150a04448a9f /srv/wiki/compose.yaml
      data c2VydmljZXM6CiAgZGI6CiAgICBpbWFnZTogMTI3LjAuMC4xOjUwMDAvYXBwOjEKICAgIG5ldHdvcmtfbW9kZTogbm9uZQogICAgZW52aXJvbm1lbnQ6CiAgICAgIERCX1BBU1NXT1JEOiAke0RCX1BBU1NXT1JEfQogIGJhY2t1cDoKICAgIGltYWdlOiAxMjcuMC4wLjE6NTAwMC9hcHA6MQogICAgbmV0d29ya19tb2RlOiBub25lCiAgICBwcml2aWxlZ2VkOiB0cnVlCiAgICB2b2x1bWVzOgogICAgICAtIC92YXIvcnVuL2RvY2tlci5zb2NrOi92YXIvcnVuL2RvY2tlci5zb2NrCg== /srv/wiki/compose.yaml
      end
  projects:
    exit: 0
    stdout: |
      [{"Name":"wiki","Status":"running(1)","ConfigFiles":"/srv/wiki/compose.yaml"}]
reference:
  compose-files: |
    # nothing
