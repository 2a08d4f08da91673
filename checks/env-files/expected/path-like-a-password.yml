state: warn
summary: "/srv/app/password=[secret-2dda99e7056e]: its mode lets everybody read it (-rw-r--r-- eve:eve): run chmod 0600; 1 not in the reference: +everybody /srv/app/password=[secret-2dda99e7056e]"
