state: unknown
summary: "some directories could not be searched: find: '/home/eve/lost+found': Permission denied"
