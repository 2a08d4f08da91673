state: unknown
summary: "2 directories could not be searched: find: '/var/lib/private': Permission denied"
metrics:
  files: 17.0
  capabilities: 1.0
