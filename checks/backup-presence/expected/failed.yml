state: unknown
summary: "configs: is not installed"
