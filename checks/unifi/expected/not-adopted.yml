state: warn
summary: "not connected to its controller: Not Adopted (http://192.0.2.5:8080/inform) (this check is untested)"
