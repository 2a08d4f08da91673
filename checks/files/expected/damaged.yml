state: unknown
summary: "tree: cannot be read: the list of files is incomplete"
