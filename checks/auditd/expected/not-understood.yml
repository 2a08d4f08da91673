state: unknown
summary: '`auditctl -s` does not say whether auditing is on'
