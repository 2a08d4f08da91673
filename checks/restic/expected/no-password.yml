state: unknown
summary: "/srv/r: no valid password: enrol the host to declare a file that has it (Fatal: Resolving password failed: Fatal: /srv/none does not exist)"
