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
  behind-link: 'it is reached through a link: use the real path'
  no-such-engine: this host has no {engine}
  no-engine: this host has no Docker or Podman
  engine-silent: '{engine} does not answer: is its service running?'
  unknown-registry: 'no image here is from {registry}, so that registry is not asked before an approval: name {image}@sha256:DIGEST, or add `may image pull {registry}/*` to the boundary'
  no-skopeo: 'with Podman, it takes skopeo to ask the registry: install that package, or name {image}@sha256:DIGEST'
  not-in-registry: '{registry} does not offer {image}: check the name; if it needs a login, the host also needs skopeo'
  cannot-pull: 'cannot pull {image}: {error}'
  container-fails: '{container} {trouble:fact}; for its log, {how:fact}'
  store-not-private: '{store} must be a directory of root with the mode 0700: check its content, and move it away'
  dependent-not-allowed: '{container} depends on it, and would be restarted: to allow that, propose the step {{boundary: "may container restart {container}", host: {host}}}'
  dependent-fails: '{container}, which depends on {provider}, does not start again'
  node-task-running: 'the task {task} is running on this node: try again when it has ended, or stop it in Proxmox'
output:
  verb-done: '{verb}: done'
  image-digest: '{image} is {digest}'
  waiting-for-container: waiting for {container}, which {trouble:fact}
  dependent-recreated: '{container} is recreated, since it depends on {provider}'
  dependent-restarted: '{container} is started again after {provider}'
  state-restored: the previous state is restored
part:
  container-restarting: keeps restarting
  container-exited: has exited with status {status}
  container-state: is {state}
