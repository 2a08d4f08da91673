state: ok
summary: "2 other sites sweep, as far as is known: cannot use the database: Connection refused (connection to server at \"127.0.0.1\", port 5599)"
items:
- name: office
  state: ok
  text: "on time"
- name: vps
  state: ok
  text: "on time"
