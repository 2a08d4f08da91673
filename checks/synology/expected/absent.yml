state: unknown
summary: "storage: synowebapi: command not found (this check is untested)"
