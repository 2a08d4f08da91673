state: warn
summary: "oldpi:/home: ended on 2025-10-31: if that was intended, add an exception"
