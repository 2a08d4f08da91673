state: unknown
condition: no-reference
summary: "no reference yet: adopt the live state"
items:
  - name: vera seat0
    state: ok
    text: logged in from here
  - name: "vera :0"
    state: ok
    text: "logged in from :0"
metrics:
  users: 2.0
