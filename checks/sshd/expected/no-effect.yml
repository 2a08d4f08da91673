state: warn
summary: "passwordauthentication no: has no effect in /etc/ssh/sshd_config.d/90-hardening.conf: sshd takes the first value, from /etc/ssh/sshd_config.d/50-cloud-init.conf"
items:
- name: passwordauthentication yes
  state: suggestion
  text: password logins are allowed (/etc/ssh/sshd_config.d/50-cloud-init.conf)
- name: passwordauthentication no
  state: warn
  text: "has no effect in /etc/ssh/sshd_config.d/90-hardening.conf: sshd takes the first value, from /etc/ssh/sshd_config.d/50-cloud-init.conf"
