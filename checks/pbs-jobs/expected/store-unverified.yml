state: warn
summary: "no verification job for usb: nothing checks that backups can be read"
