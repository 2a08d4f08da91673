state: crit
summary: 'permitemptypasswords yes: users without a password can log in; ciphers 3des-cbc: no longer secure'
