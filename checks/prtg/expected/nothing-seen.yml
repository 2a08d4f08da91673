state: unknown
summary: "PRTG shows no sensors: check the rights of its API user (this check is untested)"
