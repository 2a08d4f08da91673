state: ok
summary: "8 rights as in the reference; 1 suggestion"
items:
  - name: "deploy (root) NOPASSWD /usr/bin/systemctl restart app-*"
    state: suggestion
    text: a pattern in the arguments also matches blanks and ..
metrics:
  rights: 8.0
