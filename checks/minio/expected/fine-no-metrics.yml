state: ok
summary: "running, with write quorum; drives and space are not checked: that needs a token in minio_curl"
