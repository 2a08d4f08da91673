state: ok
summary: "16 settings as in the reference; 1 suggestion"
items:
  - name: "match User scan: passwordauthentication Yes"
    state: suggestion
    text: password logins are allowed
