state: crit
summary: "gitea: no runner is online: jobs are waiting; gitea: build2: offline; gitea: build1: offline"
items:
- name: gitea
  state: crit
  text: "no runner is online: jobs are waiting"
- name: "gitea: build2"
  state: warn
  text: offline
- name: "gitea: build1"
  state: warn
  text: offline
