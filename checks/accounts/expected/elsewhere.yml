state: drift
summary: "2 not in the reference: +luna in group ops; +opsdeck-read has a password"
items:
- name: unwatched keys
  state: suggestion
  text: "add the authorized_keys of pg to `watch`, with a `read` line in the boundary"
