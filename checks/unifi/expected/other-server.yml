state: unknown
summary: "the answer is not from the Network application (HTTP 200): check unifi_url (this check is untested)"
