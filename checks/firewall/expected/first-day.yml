state: ok
summary: "incoming traffic is not filtered; 1 suggestion"
items:
- name: no firewall
  state: suggestion
  text: no rule drops or rejects incoming traffic
