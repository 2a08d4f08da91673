state: unknown
summary: 'the answer is not from Plex (HTTP status missing): check plex_url (this check is untested)'
