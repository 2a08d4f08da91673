state: unknown
summary: "checkouts: exit status 255: Docker does not answer"
