state: crit
summary: "sftp:127.0.0.1:/restic: the repository is missing or cannot be opened: Fatal: unable to open repository at sftp:127.0.0.1:/restic: unable to start the sftp session, error: error receiving version packet from server: server unexpectedly closed connection: unexpected EOF"
items:
- name: "sftp:127.0.0.1:/restic"
  state: crit
  text: "the repository is missing or cannot be opened: Fatal: unable to open repository at sftp:127.0.0.1:/restic: unable to start the sftp session, error: error receiving version packet from server: server unexpectedly closed connection: unexpected EOF"
- name: "store1:/srv/data in /srv/restic"
  state: ok
  text: "newest is from 2026-11-22T02:51:33Z"
