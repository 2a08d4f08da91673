state: ok
summary: "1 volume fine, 1 node ready; 1 suggestion"
items:
- name: spare
  state: ok
  text: "healthy, attached"
- name: node k1
  state: suggestion
  text: "ready, but lacks kernel modules: dm_crypt is not loaded"
