state: warn
summary: "1 security update is not installed"
items:
  - {name: "libold", state: "ok", text: ""}
  - {name: "passwd", state: "ok", text: ""}
  - {name: "postgresql", state: "ok", text: ""}
  - {name: "mariadb-client", state: "ok", text: "a major version of a database: upgrade it by hand"}
  - {name: "mariadb-server", state: "ok", text: "a major version of a database: upgrade it by hand"}
  - {name: "vim", state: "ok", text: "kept back by apt"}
  - {name: "curl", state: "warn", text: "security update, on hold"}
