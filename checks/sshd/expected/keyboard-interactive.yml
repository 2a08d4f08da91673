state: ok
summary: "15 settings as in the reference; 1 suggestion"
items:
  - name: kbdinteractiveauthentication yes
    state: suggestion
    text: "password logins are allowed: with PAM it asks for the same password"
