state: ok
summary: "no checked database, volume or bind mount has data; 5 left out; 2 suggestions"
items:
- name: /srv/bot
  state: ok
  text: "not checked: all its files are left out by their names, as logs or caches"
- name: /srv/irc/logs
  state: suggestion
  text: "not checked: it is left out by its name, as logs or a cache, but irc has no other data"
- name: containers of eve
  state: suggestion
  text: "not checked: the volumes of rootless containers are not examined"
- name: volume shop_cache
  state: ok
  text: "not checked: it is left out by its name, as logs or a cache"
- name: /srv/old
  state: ok
  text: "not checked: its container has not been seen running"
