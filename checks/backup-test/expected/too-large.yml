state: ok
summary: "1 of 1 repository tested; 1 suggestion"
items:
  - name: /srv/restic
    state: suggestion
    text: "restored 3 files, but 0.5 GB a day is too little to read 186.3 GiB: enrol the host to raise its budget"
