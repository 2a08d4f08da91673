state: crit
summary: "no news of other sites: cannot use the database: connection to server at \"127.0.0.1\", port 5599 failed: Connection refused"
items:
- name: office
  state: crit
  text: no news
- name: vps
  state: crit
  text: no news
