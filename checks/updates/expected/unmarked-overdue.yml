state: warn
summary: 'not installed for 10 days, from a source that does not mark security updates: libc6'
