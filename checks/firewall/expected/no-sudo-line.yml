state: unknown
condition: sudo-missing
summary: "ufw, nft: sudo: a password is required"
