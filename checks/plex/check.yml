title: Plex Media Server
about: >
  Checks that Plex Media Server answers (`/identity`), and with a token that its libraries are there.
system: Plex
source: none
list: 5
applies: {tags: [plex]}
every: 5m
fail_after: 2
params:
  plex_url: {type: text, default: "http://127.0.0.1:32400", help: the address of Plex}
  plex_user: {type: text, default: plex, help: the name or number of the account that runs Plex}
  plex_curl: {type: text, default: /dev/null,
    help: a curl config file that only root can read and that has the header X-Plex-Token}
  plex_libraries: {type: list, help: libraries that must exist}
commands:
  identity:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, root, /usr/local/lib/opsdeck/opsdeck-query,
      http, "{plex_user}", "{plex_curl}", "{plex_url}/identity"]
    sudo: true
    exits: any
    timeout: 15s
    read: http
  sections:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, root, /usr/local/lib/opsdeck/opsdeck-query,
      http, "{plex_user}", "{plex_curl}", "{plex_url}/library/sections"]
    sudo: true
    exits: any
    timeout: 15s
    read: http
    optional: true
facts: |
  (.identity | body_object.MediaContainer) as $identity
  | (.sections | body_object.MediaContainer) as $sections
  | {asked: (.identity.status == "ran"), failure: (.identity | curl_failure), code: .identity.value.code, version: $identity.version,
     starting: (.identity.value.text // "" | contains("Maintenance")),
     libraries: (if $sections == null then null else [$sections.Directory[]?.title] end),
     wanted: ($params.plex_libraries | list)}
rules:
  - when: .failure == null and .version == null and .starting
    state: warn
    say: '"Plex is starting or under maintenance"'
  - when: .failure == null and .version == null and (.starting | not) and .code >= 500
    state: crit
    say: '"Plex answers HTTP \(.code)"'
  - when: .failure == null and .version == null and (.starting | not) and .asked and .code < 500
    state: unknown
    say: '"the answer is not from Plex (HTTP \(.code // "status missing")): check plex_url"'
  - when: .version != null and .wanted != [] and .libraries == null
    state: unknown
    say: '"could not list the libraries: put the header X-Plex-Token into the file that plex_curl names"'
  - when: .libraries != null and .wanted - .libraries != []
    state: warn
    say: '"missing libraries: \(.wanted - .libraries | join(", "))"'
items: '[.failure | named("plex")]'
ok: >
  "running, version \(.version)" +
  if .libraries == null then "" else ", \(.libraries | length | count_text("library"; "libraries"))" end
detect: {paths: ["/usr/lib/plexmediaserver/Plex Media Server"], units: [plexmediaserver.service]}
