state: unknown
summary: "3 directories could not be searched: find: '/data/x/\"password\": \"[secret-d5b899a7edc0]"
