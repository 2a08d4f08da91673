state: unknown
summary: "/srv/sandbox/current/x: not fully watched: its path leads through a link: watch the real path"
items:
- name: /srv/sandbox/current/x
  state: unknown
  text: "not fully watched: its path leads through a link: watch the real path"
metrics:
  files: 2.0
