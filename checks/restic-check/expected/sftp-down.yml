state: crit
summary: "sftp:127.0.0.1:/restic: the repository is missing or cannot be opened: Fatal: unable to open repository at sftp:127.0.0.1:/restic: unable to start the sftp session, error: error receiving version packet from server: server unexpectedly closed connection: unexpected EOF"
