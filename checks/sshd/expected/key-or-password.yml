state: ok
summary: "15 settings as in the reference; 1 suggestion"
items:
  - name: passwordauthentication yes
    state: suggestion
    text: password logins are allowed
