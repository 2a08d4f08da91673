state: warn
summary: 'no package list from http://enterprise.proxmox.com/debian/pve trixie: its updates are missing, see apt-get update'
facts: {offers: []}
