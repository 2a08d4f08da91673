state: crit
summary: "no data from other sites: cannot use the database: Connection refused (connection to server at \"127.0.0.1\", port 5599)"
items:
- name: link to the database
  state: crit
  text: down
- name: office
  state: crit
  text: no data
- name: vps
  state: crit
  text: no data
