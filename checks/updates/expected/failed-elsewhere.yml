state: warn
summary: "held back since P-9 failed on web1: 2 security updates"
items:
  - {name: "tzdata", state: "ok", text: ""}
  - {name: "curl", state: "ok", text: "security update, P-9 failed on web1"}
  - {name: "libcurl4", state: "ok", text: "security update, P-9 failed on web1"}
