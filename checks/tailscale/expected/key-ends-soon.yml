state: warn
summary: the key of this node expires on 2027-01-02
items:
  - name: store1
    state: ok
    text: online
