state: crit
summary: '/root/.ssh/authorized_keys: mode is 0777: run chmod 0644; /root/.ssh/authorized_keys: everybody can write to it: run chmod o-w'
