state: unknown
summary: "more /data: printed more than the limit of 52 bytes"
