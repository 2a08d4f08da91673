state: unknown
summary: "/srv/restic: no valid password: enrol the host to declare a file that has it (Fatal: wrong password or no key found)"
