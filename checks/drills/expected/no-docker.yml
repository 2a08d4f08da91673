state: unknown
summary: "projects, start: exit status 2: Docker does not run"
