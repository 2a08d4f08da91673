state: drift
summary: "1 missing: -disk vdb 1073741824"
