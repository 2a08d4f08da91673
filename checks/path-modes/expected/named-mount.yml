state: unknown
summary: "some folders could not be searched: find: '/home/eve/lost+found': Permission denied"
