state: ok
summary: no updates available
items:
  - {name: linux-headers-6.1.0-3-common, state: ok, text: ""}
  - {name: linux-image-6.1.0-3-amd64, state: ok, text: ""}
  - {name: linux-image-6.1.0-30-amd64, state: ok, text: ""}
