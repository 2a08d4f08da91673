state: unknown
summary: "identity, sections: cannot be read: the curl config file cannot be read (this check is untested)"
