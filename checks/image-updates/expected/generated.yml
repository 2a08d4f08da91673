state: ok
summary: "3 updates available"
items:
- name: web/nginx
  state: ok
  text: can be updated
- name: web/nginx (2)
  state: ok
  text: "not proposed: Ansible or another tool writes compose.yaml: change the tag there"
- name: web/site
  state: ok
  text: can be updated
columns:
  web/nginx:
    from: "1.27"
    to: "1.27@bc7195b156f3"
    class: digest
    version: "nginx:1.27@bc7195b156f3"
  web/nginx (2):
    from: "1.27"
    to: "1.28"
    class: minor
    version: "nginx:1.28"
    series: "nginx:1.27"
  web/site:
    from: latest
    to: latest@154d4546879d
    class: major
    version: "ghcr.io/example/site:latest@154d4546879d"
valid_until: "2026-11-22T07:00:00Z"
facts:
  offers:
  - name: /srv/web
    class: digest
    title: "Update web: nginx 1.27 to 1.27@bc7195b156f3"
    reason: The registry has newer images.
    updates:
    - what: nginx
      from: "1.27"
      to: "1.27@bc7195b156f3"
      class: digest
      notes: null
    steps:
    - compose: /srv/web
      do: patch
      from:
      - "nginx:1.27"
      to:
      - "nginx:1.27@sha256:bc7195b156f310e4833333e6fe4d1e5282c624b4b219fd9f22a65feb3758048f"
  - name: /srv/web major
    class: major
    title: "Update web: site latest to latest@154d4546879d"
    reason: "This may be a new major version: read the release notes."
    updates:
    - what: ghcr.io/example/site
      from: latest
      to: latest@154d4546879d
      class: major
      notes: null
    steps:
    - compose: /srv/web
      do: update
      from:
      - "ghcr.io/example/site:latest"
      to:
      - "ghcr.io/example/site:latest@sha256:154d4546879d2a7f292318e44fa5ef8e4f897535ca205c820a148231d6eddac7"
