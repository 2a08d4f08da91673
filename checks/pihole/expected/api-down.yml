state: unknown
summary: "cannot ask its API: try pihole api stats/summary"
