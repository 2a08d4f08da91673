state: ok
summary: "0 of 1 repository tested; 1 suggestion"
items:
  - name: /srv/restic
    state: suggestion
    text: "not tested: enrol the host to give it a budget"
