state: warn
summary: "wide privileged: it can take over the host: give it only the devices and capabilities that it needs; root socket: it can start any container as root: take the docker or podman socket away; run socket: it can start any container as root: take the docker or podman socket away; 3 not in the reference: +root socket; +run socket; +wide privileged"
items:
- name: wide privileged
  state: warn
  text: "it can take over the host: give it only the devices and capabilities that it needs"
- name: root socket
  state: warn
  text: "it can start any container as root: take the docker or podman socket away"
- name: run socket
  state: warn
  text: "it can start any container as root: take the docker or podman socket away"
