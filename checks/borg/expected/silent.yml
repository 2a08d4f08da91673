state: unknown
summary: borg printed no list of archives
