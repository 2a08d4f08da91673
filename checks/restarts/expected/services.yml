state: ok
summary: "restarts are needed; 2 suggestions"
items:
  - name: nginx.service
    state: suggestion
    text: "uses old libraries: restart it"
  - name: ssh.service
    state: suggestion
    text: "uses old libraries: restart it"
metrics:
  services: 2.0
