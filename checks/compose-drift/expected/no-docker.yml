state: unknown
summary: "projects: exit status 255: Docker does not answer"
