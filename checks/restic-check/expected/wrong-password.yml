state: unknown
summary: "restic check did not finish: Fatal: wrong password or no key found"
