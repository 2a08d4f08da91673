state: unknown
condition: sudo-missing
summary: "root-files /etc/ssl/site/ok.pem: sudo: a password is required"
