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
