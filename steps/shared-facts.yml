# The facts of the runner, of shared libraries, and those that several step types print; see FACTS in opsdeck-step(5).
note:
  roughly-validated: '`{validator}` must accept it, unless that test fails already'
  accepted: '`{validator}` accepts it'
  validated: '`{validator}` must accept it'
  sharer: '{container} uses the network or processes of {provider}, and is restarted or recreated with it'
  client: '{container} is restarted if {provider} gets another address'
warn:
  not-validated: it is not validated, since {why:fact}
  foreign-sharer: '{container} uses the network or processes of {provider}, and is restarted or recreated with it'
  foreign-client: '{container} is restarted if {provider} gets another address'
  no-boot-timer: nothing rolls it back if the host restarts before the change is confirmed
refusal:
  node-task-running: 'the task {task} is running on this node: try again when it has ended, or stop it in Proxmox'
output:
  verb-done: '{verb}: done'
  state-restored: the previous state is restored
