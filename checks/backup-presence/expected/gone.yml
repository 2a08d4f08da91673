state: crit
summary: "/srv/restic: is gone: is its disk mounted?; /mnt/borg: is gone: is its disk mounted?"
items:
- name: /srv/restic
  state: crit
  text: "is gone: is its disk mounted?"
- name: /mnt/borg
  state: crit
  text: "is gone: is its disk mounted?"
