state: unknown
summary: cannot understand the list of updates that apt-get printed
