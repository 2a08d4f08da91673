state: ok
summary: "5 updates available, no updates for 1 image"
items:
- name: shop/app
  state: ok
  text: can be updated
- name: shop/app (2)
  state: ok
  text: can be updated
- name: shop/proxy
  state: ok
  text: can be updated
- name: shop/store
  state: ok
  text: "not proposed: a database needs a migration to another major version: dump it, and load the dump into the new version"
- name: wiki/proxy
  state: ok
  text: can be updated
columns:
  shop/app:
    from: "1.0.0"
    to: "1.1.0"
    class: minor
    notes: "https://github.com/example/app/releases"
    version: "127.0.0.1:5000/app:1.1.0"
    series: "127.0.0.1:5000/app:1.0"
  shop/app (2):
    from: "1.0.0"
    to: "2.0.0"
    class: major
    version: "127.0.0.1:5000/app:2.0.0"
    series: "127.0.0.1:5000/app:1"
  shop/proxy:
    from: latest
    to: latest@4dc52fb7a9ad
    class: digest
    version: "127.0.0.1:5000/proxy:latest@4dc52fb7a9ad"
    series: "127.0.0.1:5000/proxy:2.0"
  shop/store:
    from: "16"
    to: "17"
    class: major
    version: "127.0.0.1:5000/store:17"
    series: "127.0.0.1:5000/store:16"
  wiki/proxy:
    from: latest
    to: latest@4dc52fb7a9ad
    class: digest
    version: "127.0.0.1:5000/proxy:latest@4dc52fb7a9ad"
    series: "127.0.0.1:5000/proxy:2.0"
valid_until: "2027-01-05T18:00:00Z"
