state: ok
summary: "0 services, 0 of them probed; 1 suggestion"
items:
  - {name: "perl", state: "suggestion", text: "install perl, so that the services of this host are found"}
