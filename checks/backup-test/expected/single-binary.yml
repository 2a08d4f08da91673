state: ok
summary: "1 of 1 repository tested; 1 suggestion"
items:
  - name: /srv/borg
    state: suggestion
    text: "restored 3 files, but reading all data needs borg's Python modules: install the package borgbackup"
