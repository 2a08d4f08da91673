state: ok
summary: '2 updates available, 1 from a source that does not mark security updates: openssh-server, proxmox-kernel-6.14'
