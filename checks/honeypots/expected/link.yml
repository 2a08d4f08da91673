state: unknown
summary: "cowrie_user may not read cowrie_log: is it a link?"
