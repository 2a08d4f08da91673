state: unknown
summary: cannot read the index in /var/lib/opsdeck-data
