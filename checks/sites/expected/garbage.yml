state: unknown
summary: "status: cannot be read: status:1:5: invalid token near 'hello'"
