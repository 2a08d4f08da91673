state: unknown
summary: "no scanner found: is one connected, and the read login in the group scanner?"
