state: warn
summary: "not connected to its controller: Unable to resolve (http://unifi:8080/inform) (this check is untested)"
