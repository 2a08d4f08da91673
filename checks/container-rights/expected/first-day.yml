state: ok
summary: "2 running containers, 1 with rights over the host; 2 suggestions"
items:
- name: wiki-backup-1 privileged
  state: suggestion
  text: "it can take over the host: give it only the devices and capabilities that it needs"
- name: wiki-backup-1 socket
  state: suggestion
  text: "it can start any container as root: take the docker or podman socket away"
