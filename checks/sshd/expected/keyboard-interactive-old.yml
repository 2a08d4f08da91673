state: ok
summary: "16 settings as in the reference; 1 suggestion"
items:
  - name: challengeresponseauthentication yes
    state: suggestion
    text: "password logins are allowed: with PAM it asks for the same password"
