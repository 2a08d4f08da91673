state: warn
summary: "cache: valkey:8@sha256:090cd459b834adfe7b0e6a6d68ec735d69d14eace53aec75768771020b966195 is more than 180 days old"
