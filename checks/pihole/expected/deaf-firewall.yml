state: crit
summary: "network: does not answer the bastion: check dns.listeningMode and the firewall"
items:
  - name: network
    state: crit
    text: "does not answer the bastion: check dns.listeningMode and the firewall"
