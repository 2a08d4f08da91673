state: unknown
summary: "/srv/borg: no valid passphrase: enrol the host to declare a file that has it"
