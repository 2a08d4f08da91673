state: unknown
summary: "drives and space can no longer be read: renew the token in minio_curl"
