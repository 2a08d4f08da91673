state: ok
summary: "5 updates available"
items:
- name: photos/postgres
  state: ok
  text: "not proposed: a database needs a migration to another major version: dump it, and load the dump into the new version"
- name: photos/server
  state: ok
  text: can be updated
- name: photos/worker
  state: ok
  text: can be updated
- name: proxy/traefik
  state: ok
  text: can be updated
- name: proxy/traefik (2)
  state: ok
  text: can be updated
columns:
  photos/postgres:
    from: "16.4"
    to: "17.2"
    class: major
    version: "postgres:17.2"
    series: "postgres:16"
  photos/server:
    from: v2.3.1
    to: v2.4.0
    class: minor
    notes: "https://github.com/example/photos/releases"
    version: "ghcr.io/example/server:v2.4.0"
    series: "ghcr.io/example/server:2.3"
  photos/worker:
    from: v2.3.1
    to: v2.4.0
    class: minor
    notes: "https://github.com/example/photos/releases"
    version: "ghcr.io/example/worker:v2.4.0"
    series: "ghcr.io/example/worker:2.3"
  proxy/traefik:
    from: v2.11.8
    to: v2.11.9
    class: patch
    version: "traefik:v2.11.9"
  proxy/traefik (2):
    from: v2.11.8
    to: v3.2.0
    class: major
    version: "traefik:v3.2.0"
    series: "traefik:2"
valid_until: "2026-11-22T07:00:00Z"
facts:
  offers:
  - name: /srv/photos
    class: minor
    title: "Update photos: server v2.3.1 to v2.4.0, worker v2.3.1 to v2.4.0"
    reason: "Release notes: https://github.com/example/photos/releases"
    updates:
    - what: ghcr.io/example/server
      from: v2.3.1
      to: v2.4.0
      class: minor
      notes: "https://github.com/example/photos/releases"
    - what: ghcr.io/example/worker
      from: v2.3.1
      to: v2.4.0
      class: minor
      notes: "https://github.com/example/photos/releases"
    steps:
    - compose: /srv/photos
      do: update
      from:
      - "ghcr.io/example/server:v2.3.1"
      - "ghcr.io/example/worker:v2.3.1"
      to:
      - "ghcr.io/example/server:v2.4.0@sha256:6330934d27a6fc5a39eb1570e5242f2425914668f224435f7a32b1d3cab412d7"
      - "ghcr.io/example/worker:v2.4.0@sha256:6330934d27a6fc5a39eb1570e5242f2425914668f224435f7a32b1d3cab412d7"
      in:
      - compose.yaml
  - name: /srv/photos major
    class: major
    title: "Update photos: postgres 16.4 to 17.2"
    reason: "This may be a new major version: read the release notes."
    updates:
    - what: postgres
      from: "16.4"
      to: "17.2"
      class: major
      notes: null
    why_not: "a database needs a migration to another major version: dump it, and load the dump into the new version"
  - name: /srv/proxy
    class: patch
    title: "Update proxy: traefik v2.11.8 to v2.11.9"
    reason: The registry has newer images.
    updates:
    - what: traefik
      from: v2.11.8
      to: v2.11.9
      class: patch
      notes: null
    steps:
    - compose: /srv/proxy
      do: patch
      from:
      - "traefik:v2.11.8"
      to:
      - "traefik:v2.11.9@sha256:477005dcd3292f1fe45762b9ea061cf0fbb19565827eba633ffd181a6b2d2f0a"
      in:
      - compose.yaml
  - name: /srv/proxy major
    class: major
    title: "Update proxy: traefik v2.11.8 to v3.2.0"
    reason: "This may be a new major version: read the release notes."
    updates:
    - what: traefik
      from: v2.11.8
      to: v3.2.0
      class: major
      notes: null
    steps:
    - compose: /srv/proxy
      do: update
      from:
      - "traefik:v2.11.8"
      to:
      - "traefik:v3.2.0@sha256:1ade8c327b9ab55005eaa5937a04dabab74201e1802d2769fa3aa32e0cb81353"
      in:
      - compose.yaml
