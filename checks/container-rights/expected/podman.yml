state: warn
summary: "priv privileged: it can take over the host: give it only the devices and capabilities that it needs; 1 not in the reference: +priv privileged"
items:
- name: priv privileged
  state: warn
  text: "it can take over the host: give it only the devices and capabilities that it needs"
