state: crit
summary: "no write quorum: MinIO cannot store anything"
