state: unknown
summary: "borg has no valid passphrase: check borg_passcommand"
