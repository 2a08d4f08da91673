about: a service that is to be reloaded has failed
origin: written
step: {unit: nginx.service, do: reload}
commands:
  'systemctl show --value -p ActiveState *': |
    failed
  'systemctl show -p LoadState,*': |
    CanReload=yes
    LoadState=loaded
    ActiveState=failed
    UnitFileState=enabled
review: |
  key stays: Rollback: a reload cannot be taken back
  note now: now failed, enabled
  note failed: it has failed, so it is started
