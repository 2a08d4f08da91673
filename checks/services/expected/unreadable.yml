state: unknown
summary: "https://wiki.example/: the configuration of its server cannot be read"
