state: unknown
summary: "could not be judged: facts: found neither podman nor docker"
