state: unknown
summary: 'the answer is not from Jellyfin (HTTP status missing): check jellyfin_url'
