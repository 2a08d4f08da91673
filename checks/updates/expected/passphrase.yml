state: ok
summary: "no updates available"
items:
  - {name: "reboot", state: "ok", text: "reboot it yourself: the encrypted disk root needs a passphrase at boot"}
