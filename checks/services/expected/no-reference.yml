state: unknown
condition: no-reference
summary: "no reference yet: adopt the live state"
