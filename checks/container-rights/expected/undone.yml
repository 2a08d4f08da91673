state: warn
summary: "wiki-backup-1 privileged: it can take over the host: give it only the devices and capabilities that it needs; wiki-backup-1 socket: it can start any container as root: take the docker or podman socket away; 2 not in the reference: +wiki-backup-1 privileged; +wiki-backup-1 socket"
items:
- name: wiki-backup-1 privileged
  state: warn
  text: "it can take over the host: give it only the devices and capabilities that it needs"
- name: wiki-backup-1 socket
  state: warn
  text: "it can start any container as root: take the docker or podman socket away"
