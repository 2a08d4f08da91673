state: unknown
summary: "paths: is not installed"
