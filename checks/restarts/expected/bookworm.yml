state: ok
summary: "a reboot is needed; 5 suggestions"
items:
  - name: dnsmasq
    state: suggestion
    text: "uses old libraries: restart it"
  - name: docker
    state: suggestion
    text: "uses old libraries: restart it"
  - name: nginx
    state: suggestion
    text: "uses old libraries: restart it"
  - name: unbound
    state: suggestion
    text: "uses old libraries: restart it"
  - name: reboot
    state: suggestion
    text: "needed for the new kernel 6.12.117+deb12-rt-amd64 (running: 6.18.44-custom)"
metrics:
  services: 4.0
