state: unknown
condition: sudo-missing
summary: "podman, died: sudo: a password is required"
