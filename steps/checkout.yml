about: >-
  Fast-forward the git checkout that has a running Compose project to a commit that it has fetched from its remote, or to
  the merge of that with its own commits; or
  reset it to an earlier one. Git runs as the checkout's owner, without hooks and filters, and other uncommitted work
  stays. Containers change only by the compose and container steps that follow. The check compose-commits proposes all of these.
object: {name: DIR, pattern: '/.+', help: the absolute path of the top directory of the checkout}
verbs: [pull, reset]
default: pull
does:
  pull: take new commits into
  reset: go back to an earlier commit in
as_root: [pull, reset]
params:
  from: {pattern: '[0-9a-f]{40}|[0-9a-f]{64}', help: 'the whole ID of the commit that it must be at, in quotes'}
  to: {pattern: '[0-9a-f]{40}|[0-9a-f]{64}', help: 'the whole ID of the commit to go to, in quotes'}
timeout: 5m
include: [writable_mounts, checkouts, sandbox, checkout_resolve]
facts:
  note:
    new-commit: commit {commit}
    dropped-commit: without commit {commit}, which the remote keeps
    service-added: '{project} gets the service {service}'
    service-changed: '{project}: the service {service} changes'
    whole-diff: in the checkout, `git diff {from} {to}` hides nothing
    mounted-file-changes: a file that {container} has mounted changes
  warn:
    service-removed: '{project} loses the service {service}'
    new-right: '{project}/{service} GETS {right}'
    lost-restraint: '{project}/{service} NO LONGER HAS {restraint}'
    new-link: 'a symbolic link: {link}'
    env-deleted: '{file} is DELETED from the host, even if git is only to stop tracking it'
    not-built: the sources of {project}/{service} change, but its image is not built again
    project-gone: the files of {project} are removed, and its containers go on running
    project-unresolved: 'without rights, Compose rejects the files of {project}: its NEW RIGHTS ARE NOT LISTED, and no image is pulled for it'
    env-files-unlisted: 'this Compose cannot list the env files of {project}: look for a new env_file in the diff'
    text-closed: '{file} changes, but the boundary does not open it, so it is NOT SHOWN'
    text-left-out: '{file} changes, but is too large or has a named secret, so it is NOT SHOWN'
    more-files: '{count} more files change, and are NOT SHOWN'
  rollback:
    checkout-back: the checkout goes back to its present commit
  refusal:
    checkout-barred: a never line of the boundary bars this checkout
    no-checkout: 'this is not the top of a git checkout with a running Compose project: see `opsdeck get updates` for those that are'
    commits-missing: the step needs the params from and to
    git-failed: '{why:fact}'
    not-ready: '{why:fact}: finish that first'
    foreign-commit: 'the branch of its remote does not have these commits: wait for the next offer'
    branch-moved: 'the checkout has other commits by now: wait for the next offer. To go back, first revert the later pulls; after a commit of new tags, push a `git revert` instead'
    earlier-commits-missing: 'the checkout is not at the commit under `from`: approve the commits before these first, or push a fix for them'
    wrong-direction: use pull for later commits, and reset for earlier ones
    submodule-changes: 'the submodule {path} changes: pull these commits yourself'
    file-filtered: '{path} needs a filter of git, such as git-crypt or LFS, and none is run: pull these commits yourself'
    file-in-the-way: '{path} is not committed there, and would be overwritten: commit it, or move it away'
    directory-unwritable: 'the owner of the checkout cannot write in the directory of {path}: change its owner'
    file-of-another: '{path} would lose its owner or its group: give it to the owner of the checkout, or pull these commits yourself'
    name-unusual: 'the name {path} has control characters, quotes or backslashes: rename it, or pull these commits yourself'
    cannot-unpack: 'the files of commit {commit} take more than 512 MiB, or cannot be read: pull it yourself'
    moved-since: 'the checkout has another commit by now: go back to {commit} yourself, and keep this change'
  output:
    checkout-at: the checkout is at {commit}
    set-aside: '{file} had been changed again; that version has the suffix {suffix}'
