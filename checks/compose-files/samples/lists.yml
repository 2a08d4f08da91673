about: secrets in a list of variables and in a command
origin: made
now: "2026-12-29T03:30:00Z"
secrets: [Zq81hunterX, Kd83jfLq02Mx]
samples:
  tree:
    exit: 0
    stdout: |
      opsdeck-host 1
      entry public 81a4 0 0 /srv/wiki/compose.yaml
      id 2b24dce3b8d11304 /srv/wiki/compose.yaml
      sum 5952ed851ddcfc7ad5a05ddc4b89abb9f8bb021388cf0b824ccbd66e8f69028a /srv/wiki/compose.yaml
      data c2VydmljZXM6CiAgZGI6CiAgICBpbWFnZTogMTI3LjAuMC4xOjUwMDAvYXBwOjEKICAgIG5ldHdvcmtfbW9kZTogbm9uZQogICAgZW52aXJvbm1lbnQ6CiAgICAgIC0gREJfUEFTU1dPUkQ9WnE4MWh1bnRlclgKICAgIGNvbW1hbmQ6IFtydW4sIC0tYXBpLXRva2VuPUtkODNqZkxxMDJNeF0KICBiYWNrdXA6CiAgICBpbWFnZTogMTI3LjAuMC4xOjUwMDAvYXBwOjEKICAgIG5ldHdvcmtfbW9kZTogbm9uZQogICAgcHJpdmlsZWdlZDogdHJ1ZQogICAgdm9sdW1lczoKICAgICAgLSAvdmFyL3J1bi9kb2NrZXIuc29jazovdmFyL3J1bi9kb2NrZXIuc29jawo= /srv/wiki/compose.yaml
      end
  projects:
    exit: 0
    stdout: |
      [{"Name":"wiki","Status":"running(1)","ConfigFiles":"/srv/wiki/compose.yaml"}]
reference:
  compose-files: |
    # nothing
