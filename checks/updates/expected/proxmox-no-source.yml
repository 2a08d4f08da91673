state: warn
summary: 'apt has no source for Proxmox VE, so its updates are missing: add one of Proxmox''s repositories'
