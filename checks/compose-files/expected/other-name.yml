state: warn
summary: "DB_PASSWORD of services.job in /srv/st/stack.yml: every account can read it, so move it to an env file; command of services.job in /srv/st/stack.yml: every account can read it, so move it to an env file; 2 not in the reference: +DB_PASSWORD of services.job in /srv/st/stack.yml; +command of services.job in /srv/st/stack.yml"
items:
- name: DB_PASSWORD of services.job in /srv/st/stack.yml
  state: warn
  text: "every account can read it, so move it to an env file"
- name: command of services.job in /srv/st/stack.yml
  state: warn
  text: "every account can read it, so move it to an env file"
