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
  no-compose: 'this host has no `docker compose`: install version 2 of Docker Compose'
  no-engine: this host has no Docker or Podman
  engine-silent: '{engine} does not answer: is its service running?'
  unknown-registry: 'no image here is from {registry}, so that registry is not asked before an approval: name {image}@sha256:DIGEST, or add `may image pull {registry}/*` to the boundary'
  no-skopeo: 'with Podman, it takes skopeo to ask the registry: install that package, or name {image}@sha256:DIGEST'
  not-in-registry: '{registry} does not offer {image}: check the name; if it needs a login, the host also needs skopeo'
  pulls-limited: '{registry} still limits the number of pulls (HTTP 429), so {image} was not tried. An update is proposed again: approve it in a few hours, or raise the limit with `{engine} login`'
  cannot-pull: 'cannot pull {image}: {error}'
  container-fails: '{container} {trouble:fact}; for its log, {how:fact}'
  store-not-private: '{store} must be a directory of root with the mode 0700: check its content, and move it away'
  dependent-not-allowed: '{container} depends on it, and would be restarted: to allow that, propose the step {{boundary: "may container restart {container}", host: {host}}}'
  start-needs-permit: 'it needs a permit, since {why:fact}: propose it again'
  dependent-fails: '{container}, which depends on {provider}, does not start again'
  directory-swapped: somebody has swapped a directory of the path during the step
  home-misused: '"@home" is only for new paths in /home/NAME: name the owner'
  home-missing: 'its home directory does not exist yet, or cannot be seen: name the owner'
  parent-missing: the directory {parent} is missing
  node-task-running: 'the task {task} is running on this node: try again when it has ended, or stop it in Proxmox'
  parent-differs: 'a directory above it has another owner, mode or ACL there ({parent}): give the present directory the same, and install acl if it has an ACL'
  hard-linked: it has more than one name (a hard link)
  cannot-open: '{path} cannot be opened'
  behind-link-to: 'it is reached through a link: use the real path, {path}'
  invalid-at-line: '`{validator}` finds an error at line {line}; to see it, {how:fact}'
  invalid-file: '`{validator}` finds an error; to see it, {how:fact}'
  view-not-plain: '{path} is not a plain file: use a copy'
  view-too-large: '{path} is too large: run Compose in a command step'
  mounted-in-data: 'a file system is mounted in {place}: unmount it first'
  data-still-mounted: '{place} is still in use through the mount {mount}: unmount that, or restart the process'
  needs-root: 'a {type} step needs root, which this server lacks: see `opsdeck setup`'
output:
  verb-done: '{verb}: done'
  image-digest: '{image} is {digest}'
  waiting-for-registry: waiting a minute for {registry}, which limits the number of pulls
  waiting-for-container: waiting for {container}, which {trouble:fact}
  dependent-recreated: '{container} is recreated, since it depends on {provider}'
  dependent-restarted: '{container} is started again after {provider}'
  state-restored: the previous state is restored
  validator-failed-before: it is not validated, since `{validator}` failed before this step too; {how:fact}
part:
  git-busy: 'a merge or a rebase is under way in {checkout}'
  git-detached: '{checkout} is on no branch'
  git-mounted: 'a container that mounts {shared} can change the repository of {checkout}; mount less, or read-only'
  git-mounts-unlisted: 'Docker or Podman does not say which files its containers can change; start or remove it'
  git-says: 'git says "{error}"'
  mount-of-account: '{container} mounts {path}, which an ordinary account can replace by a link'
  mount-of-container: '{container} mounts {path}, which a container that writes to {shared} can replace by a link'
  mount-missing: '{container} mounts {path}, which does not exist'
  mounts-unlisted: 'Docker or Podman does not list all mounts, so those of {container} cannot be tested'
  one-off: '{container} may have been made to run one command, and would run it again'
  container-restarting: keeps restarting
  container-exited: has exited with status {status}
  container-state: is {state}
  validator-account-unusable: the runner cannot use the account {account}
  validator-cannot-run: '`{validator}` could not run; for the reason, {how:fact}'
  distrust-absent: '{path} does not exist, and a login can create it: use another directory'
  distrust-special: '{path} is not a plain file or directory: use the real path'
  distrust-sticky: 'an ordinary account can change {path}: use another directory'
  distrust-home: 'an ordinary account can change {path}, its home: use a copy in a directory of root, such as /opt'
  distrust-directory: 'an ordinary account can change {path}: check its content and run `{remedy} {path}`, and the same for the scripts, compose files and env files in it'
  distrust-file: 'an ordinary account can change {path}: check its content and run `{remedy} {path}`'
  view-remote-file: 'it includes a file from the network: use a local copy'
  compose-rejects: '`docker compose config` rejects its files'
  no-chroot: 'Compose does not start in a chroot here, so its files cannot be tested: run it in a command step'
  read-on-host: read {dir}/{file} there
  fetch-output: run `opsdeck proposal output P-{number} --fetch`
