state: unknown
condition: sudo-missing
summary: "sdr, sel: sudo: a password is required"
