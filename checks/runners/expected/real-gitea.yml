state: ok
summary: "gitea: 2 runners"
items:
- name: gitea
  state: ok
  text: "2 of 2 runners online"
