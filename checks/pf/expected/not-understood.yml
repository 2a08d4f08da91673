state: unknown
summary: '`pfctl -s info` does not say whether pf is enabled'
