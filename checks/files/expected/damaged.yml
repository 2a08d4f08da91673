state: unknown
summary: "tree: cannot be read: the host's list of files is incomplete"
