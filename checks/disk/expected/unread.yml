state: unknown
summary: "cannot read this line of df: nas:/share nfs4"
