state: unknown
summary: "restic could not read the repository: Fatal: wrong password or no key found"
