state: warn
summary: "vzsnapshot 103: failed: snapshot feature is not available"
