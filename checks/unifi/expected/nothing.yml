state: unknown
summary: "status: was not run (this check is untested)"
