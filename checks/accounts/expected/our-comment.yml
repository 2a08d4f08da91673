state: warn
summary: "deploy key opsdeck-read: may run any command: bind it with restrict,command= in /home/deploy/.ssh/authorized_keys; 3 not in the reference: +deploy key ed25519 ...MjbcmlkH4cwGJ8JK opsdeck-read; +max has a password; +root key ecdsa-sha2-nistp256 ...nqrSHYPixPg2hogs someone@laptop"
