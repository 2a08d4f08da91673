state: ok
summary: "Network application up, 8.6.9 (this check is untested)"
