state: unknown
summary: "some directories could not be searched: find: '/var/lib/private': Permission denied"
