state: warn
summary: "192.0.2.50: 2 or more failed logins in a day, as (unknown)"
items:
  - name: "192.0.2.50"
    state: warn
    text: "2 or more failed logins in a day, as (unknown)"
