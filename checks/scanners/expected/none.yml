state: unknown
summary: "no scanner found: is one connected, and may scanners_group use it?"
