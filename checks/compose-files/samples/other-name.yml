about: a compose file of another name, with secrets in lists, and other YAML
origin: made
now: "2026-12-29T03:30:00Z"
secrets: [Plainword77, Kd83jfLq02Mx, Zq81hunterX]
samples:
  tree:
    exit: 0
    stdout: |
      opsdeck-host 1
      entry public 81a4 0 0 /srv/st/stack.yml
      id 6963e105e22698a8 /srv/st/stack.yml
      sum 14eac9f66654263928f60ce4de678e61b0f7b2196a540367ea281b148c3ded2b /srv/st/stack.yml
      data c2VydmljZXM6CiAgam9iOgogICAgaW1hZ2U6IHgKICAgIGNvbW1hbmQ6CiAgICAgIC0gImxvZ2luIGFkbWluIFBsYWlud29yZDc3ICYmIHJ1biAtLXBhc3N3b3JkPUtkODNqZkxxMDJNeCIKICAgIGVudmlyb25tZW50OgogICAgICAtIERCX1BBU1NXT1JEPVpxODFodW50ZXJYCg== /srv/st/stack.yml
      entry public 81a4 0 0 /srv/st/other.yml
      id 9b2e327d4e5db8f3 /srv/st/other.yml
      sum 774ee8abda4c49704be12b36e162d1e814e1713b0ff4ee1ee98998f066fdc2ae /srv/st/other.yml
      data dG9rZW46IEtkODNqZkxxMDJNeAo= /srv/st/other.yml
      end
  projects:
    exit: 0
    stdout: |
      []
reference:
  compose-files: |
    # nothing
