about: Add a local group, or remove one that has no members. To give it members, use a user step.
object: {name: GROUP, pattern: '[a-z_][a-z0-9_.-]{0,31}', help: the name of a group}
verbs: [add, remove]
destructive: [remove]
as_root: [add, remove]
params:
  gid: {pattern: '[1-9][0-9]{0,8}', help: 'a number, for add; the next free one by default'}
facts:
  warn:
    files-stay: its files stay, and go to the next group that gets its number
  rollback:
    group-removed: the group is removed
    group-added: the group is added again
  refusal:
    no-groupadd: 'this host has no groupadd: install the package passwd or shadow'
    gid-taken: another group has the number {gid}
    exists: the group already exists
    no-group: there is no such group
    has-members: 'it has members: let {members} leave it first'
    still-has-members: 'the group still has members: {members}'
