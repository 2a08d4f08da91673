state: unknown
summary: "the request is redirected to http://127.0.0.1:8096/films/health: correct jellyfin_url, which must include the base URL"
