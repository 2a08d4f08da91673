state: unknown
summary: ls did not list the paths
