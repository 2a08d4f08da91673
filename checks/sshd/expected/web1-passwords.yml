state: unknown
condition: no-reference
summary: "no reference yet: adopt takes what is there"
items:
  - name: passwordauthentication yes
    state: suggestion
    text: password logins are allowed
