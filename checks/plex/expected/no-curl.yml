state: unknown
summary: "identity, sections: curl: command not found (this check is untested)"
