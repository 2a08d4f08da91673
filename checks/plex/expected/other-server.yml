state: unknown
summary: "the answer is not from Plex (HTTP 200): check plex_url (this check is untested)"
