about: >-
  Add or remove a local account, let it join or leave groups, or lock it. A new account has no
  password. A locked one cannot log in, not even with a key. remove keeps the home, unless that has
  only the files of a new one.
object: {name: USER, pattern: '[a-z_][a-z0-9_.-]{0,31}', help: the name of an account}
verbs: [add, remove, join, leave, lock, unlock]
does: {join: give groups to the user, leave: take groups from the user}
destructive: [remove, lock]
as_root: [add, remove, join, unlock]
params:
  groups: {pattern: '[a-z_][a-z0-9_.-]*(,[a-z_][a-z0-9_.-]*)*', help: 'a group, or a list of them, for add, join and leave'}
  system: {pattern: 'true', help: 'true for the account of a service, which gets no shell and no home by default'}
  uid: {pattern: '[1-9][0-9]{0,8}', help: 'a number, for add; the next free one by default'}
  home: {pattern: '/[^:]+', help: 'an absolute path, for add'}
  shell: {pattern: '/[^:]+', help: 'an absolute path, for add; /bin/bash by default'}
facts:
  note:
    now: now {id}
    sessions-stay: its open sessions and running services stay as they are
    password-locked: a locked password stays locked
    no-password: 'it has no password: it needs a key to log in, and NOPASSWD to use sudo'
    existing-group: it gets the group {group}, which exists
  warn:
    root-group: the group {group} is as good as root
    files-stay: its files stay, and go to the next account that gets its number
  rollback:
    account-removed: the account is removed
    as-before: the account is as before
  refusal:
    home-parent-untrusted: 'an ordinary account can change a directory above {home}: choose a home in a directory of root'
    home-untrusted: '{home} exists, and another account can change it: choose another home, or move it away first'
    uid-reused: '{account:fact} now has the ID of the removed account: add that account again; its old entries are in {dir}'
    no-useradd: 'this host has no useradd: install the package passwd or shadow'
    not-local: it is not a local account
    is-root: it is root, which can only join groups
    is-root-alias: 'it is root under another name: you can lock it'
    primary-group: the account cannot leave its primary group
    account-exists: 'the account exists: to give it groups, use do: join'
    uid-taken: another account has the number {uid}
    no-account: there is no such account
    user-params: join and leave need groups, and only add has the other params
    group-needed: 'there is no group {group}: add {{group: {group}, do: add}}'
  output:
    home-kept: its home {home} stays
  part:
    other-account: the account {name}
    other-group: the group {name}
