state: ok
summary: no guest on this node needs a backup
