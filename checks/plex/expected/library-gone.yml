state: warn
summary: "missing libraries: Music (this check is untested)"
