state: unknown
summary: "unexpected answer (HTTP 404): check the param anubis_url"
