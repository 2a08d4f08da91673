state: unknown
summary: "cannot read the log: check the params clamav_user and clamav_group"
