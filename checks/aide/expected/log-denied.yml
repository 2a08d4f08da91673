state: unknown
summary: "cannot read the log: check the params aide_user and aide_group"
