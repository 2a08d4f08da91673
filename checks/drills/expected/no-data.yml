state: ok
summary: "0 of 0 projects restored"
