state: unknown
summary: "projects: exit status 2: Docker does not run"
