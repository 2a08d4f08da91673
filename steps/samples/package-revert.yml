about: an update is reverted from kept files, without the archive; one source lacks a file, one has moved on, and its kernel is pinned
origin: written
step: {package: all, do: revert, update: 0123456789abcdef}
files:
  /var/lib/opsdeck-host/packages/updates/0123456789abcdef: |
    app 1.0 2.0
    app-data 1.0 2.0
    gone 1 2
    gone-doc 1 2
    linux-headers-6.1.0-2-common - 6.1.2
    linux-image-6.1.0-2-lab - 6.1.2
    linux-modules-nvidia-535-6.1.0-2-lab - 6.1.2
    moved-on 1 2
    tool 1-1 1-2
  /var/lib/opsdeck-host/packages/app_1.0_all.deb: ''
  /var/lib/opsdeck-host/packages/app-data_1.0_all.deb: ''
  /var/lib/opsdeck-host/packages/gone-doc_1_all.deb: ''
  /var/lib/opsdeck-host/packages/moved-on_1_all.deb: ''
  /var/lib/opsdeck-host/packages/tool_1-1_all.deb: ''
  /var/lib/opsdeck-host/packages/app_2.0_all.deb: ''
  /var/lib/opsdeck-host/packages/app-data_2.0_all.deb: ''
  /var/lib/opsdeck-host/packages/tool_1-2_all.deb: ''
  /etc/kernel/proxmox-boot-pin: 6.1.0-2-lab
  /var/lib/dpkg/info/app.list: /usr/lib/systemd/system/app.service
commands:
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    tzdata installed
  'dpkg-query -W -f ${Package}_*': |
    app_2.0_all.deb installed app
    app-data_2.0_all.deb installed app
    gone_2_all.deb installed gone
    gone-doc_2_all.deb installed gone
    linux-headers-6.1.0-2-common_6.1.2_all.deb installed linux
    linux-image-6.1.0-2-lab_6.1.2_all.deb installed linux
    linux-modules-nvidia-535-6.1.0-2-lab_6.1.2_all.deb installed nvidia
    moved-on_3_all.deb installed moved-on
    tool_1-2_all.deb installed tool
  'apt-cache madison gone': ''
  'apt-get *--simulate*/app_1.0_all.deb /*/app-data_1.0_all.deb /*/tool_1-1_all.deb -o Dir::Etc::SourceList=/dev/null *': |
    Inst app-data [2.0] (1.0 local-deb [all])
    Inst app [2.0] (1.0 local-deb [all])
    Inst tool [1-2] (1-1 local-deb [all])
  'apt-mark showhold': ''
  'dpkg-query -W -f ${Conffiles}*': ''
  'systemctl list-units *': ''
  'dpkg-query -W -f source *': ''
  'dpkg-query -S *': ''
review: |
  key old-versions-back: Rollback: the old versions are installed, and new packages removed
  removed: app 2.0
  added: app 1.0
  removed: app-data 2.0
  added: app-data 1.0
  removed: tool 1-2
  added: tool 1-1
  warn changed-since: NOT REVERTED, since they have changed again; revert that change first: moved-on
  warn files-missing: NOT REVERTED, since old files of their sources are gone: gone gone-doc
  warn additions-stay: these came with the update, but stay, since they are in use: linux-headers-6.1.0-2-common linux-image-6.1.0-2-lab linux-modules-nvidia-535-6.1.0-2-lab
  warn data-converted: the old version may not read, or may DAMAGE, data that the new one has converted: app
  note scripts-restart: the scripts of the new packages may restart other services
