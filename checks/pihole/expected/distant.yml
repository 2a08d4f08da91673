state: ok
summary: "running and blocking (lists from 2027-01-01); 1 suggestion"
items:
  - name: network
    state: suggestion
    text: "not tested or compared with other Pi-holes, since the bastion cannot ask it"
