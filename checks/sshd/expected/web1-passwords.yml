state: unknown
condition: no-reference
summary: "no reference yet: adopt the live state"
items:
  - name: passwordauthentication yes
    state: suggestion
    text: password logins are allowed
