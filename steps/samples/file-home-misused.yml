about: a new file outside /home is to belong to the owner of its home
origin: written
step: {file: /srv/wiki.yml, content: a, owner: '@home'}
commands: {}
review: |
  opsdeck: a:/srv/wiki.yml: "@home" is only for new paths in /home/NAME: name the owner
