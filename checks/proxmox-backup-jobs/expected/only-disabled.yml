state: warn
summary: "no job backs up 302"
