about: a new directory is to belong to the owner of a home that does not exist
origin: written
step: {path: /home/no-such-account/wiki, do: directory, owner: '@home'}
commands: {}
review: |
  opsdeck: a:/home/no-such-account/wiki: its home directory does not exist yet, or cannot be seen: name the owner
