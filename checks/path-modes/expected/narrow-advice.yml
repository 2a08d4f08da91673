state: crit
summary: "/root/.ssh/authorized_keys: mode is 0660: run chmod 0640; /etc/ssh/ssh_host_rsa_key: mode is 0604: run chmod 0600; /etc/sudoers: mode is 0606: run chmod 0440; /var/spool/cron/crontabs: mode is 1733: run chmod 1730"
items:
- name: /root/.ssh/authorized_keys
  state: crit
  text: "mode is 0660: run chmod 0640"
- name: /etc/ssh/ssh_host_rsa_key
  state: crit
  text: "mode is 0604: run chmod 0600"
- name: /etc/sudoers
  state: crit
  text: "mode is 0606: run chmod 0440"
- name: /var/spool/cron/crontabs
  state: crit
  text: "mode is 1733: run chmod 1730"
