state: unknown
summary: "replies nas.home.example: sh: 1: /usr/bin/dig: not found"
