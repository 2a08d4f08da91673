state: unknown
summary: "could not list the libraries: put the header X-Plex-Token into the file that plex_curl names (this check is untested)"
