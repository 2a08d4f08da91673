state: unknown
summary: "/srv/r: restic check did not finish: Fatal: wrong password or no key found"
