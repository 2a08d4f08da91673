state: warn
summary: "12 failed SSH logins in 24 hours, most from 192.0.2.11"
items:
  - {name: "192.0.2.11", state: warn, text: 1 failed login}
  - {name: "192.0.2.12", state: warn, text: 1 failed login}
  - {name: "192.0.2.13", state: warn, text: 1 failed login}
  - {name: "192.0.2.14", state: warn, text: 1 failed login}
  - {name: "192.0.2.15", state: warn, text: 1 failed login}
  - {name: "192.0.2.16", state: warn, text: 1 failed login}
  - {name: "192.0.2.17", state: warn, text: 1 failed login}
  - {name: "192.0.2.18", state: warn, text: 1 failed login}
  - {name: "192.0.2.19", state: warn, text: 1 failed login}
  - {name: "192.0.2.20", state: warn, text: 1 failed login}
  - {name: more, state: warn, text: "2 more are not listed; the raw output has them"}
