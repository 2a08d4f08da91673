title: Pi-hole updates
about: >
  Compares the versions of Pi-hole's three parts with their latest releases, which Pi-hole itself looks up once a day.
  apt does not update Pi-hole. For a Pi-hole in a container, see the check image-updates.
system: Pi-hole
source: "pi-hole 5.18 and 6: advanced/Scripts/updatecheck.sh, advanced/Templates/pihole.cron"
list: 1
roles: [independent]
applies: {tags: [pihole]}
every: 1h
view: updates
commands:
  # The account pihole can replace the file with a link.
  versions:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, pihole, /usr/bin/cat, /etc/pihole/versions]
    sudo: true
    exits: [0, 1]
    read: {type: lines, empty: true}
  written:
    argv: [/usr/bin/stat, -c, "%Y", /etc/pihole/versions]
    optional: true
    read: lines
facts: |
  def numbers: [strings | capture("^v(?<version>[0-9]+([.][0-9]+)+)").version | split(".") | map(tonumber) + [0] | .[:3]][0];
  ([.versions.value[]? | split("=") | {key: .[0], value: .[1]} | select(.value | IN(null, "", "null") | not)] | from_entries) as $file
  | {written: (.written.value[0]? | num),
     parts: [{name: "core", key: "CORE", repository: "pi-hole"}, {name: "web", key: "WEB", repository: "web"},
             {name: "FTL", key: "FTL", repository: "FTL"}
       | {name, repository, from: $file["\(.key)_VERSION"], to: $file["GITHUB_\(.key)_VERSION"], branch: $file["\(.key)_BRANCH"]}
       | select(.from) | (.from | numbers) as $old | (.to | numbers) as $new
       | . + {compared: ($old != null and $new != null),
              class: (if $old == null or $new == null or $new <= $old then null
                      elif $new[0] > $old[0] then "major" elif $new[1] > $old[1] then "minor" else "patch" end)}]}
rules:
  - when: .parts == []
    state: unknown
    say: '"cannot read its versions from /etc/pihole/versions: run `pihole updatechecker`, or `pihole -up` if it is too old for that file"'
items: |
  [(.parts[] | {name: "Pi-hole \(.name)", from}
    + if .class then {to, class, notes: "https://github.com/pi-hole/\(.repository)/releases"} + ok("not proposed: run `pihole -up` on the host")
      elif .compared then empty
      elif .branch | IN(null, "master") | not then suggestion("not compared, since it follows the branch \(.branch): `pihole checkout master` returns to the releases")
      else suggestion("not compared, since Pi-hole has no answer from GitHub: run `pihole updatechecker`") end),
   (.written | values | select($now - . > 7 * 86400)
    | {name: "Pi-hole"} + suggestion("has not looked for releases since \(todate[:10]): does /etc/cron.d/pihole run?"))]
ok: |
  (.parts | map(select(.class)) | length) as $updates
  | if $updates > 0 then "\($updates | count_text("update"; "updates")) available"
    elif all(.parts[]; .compared) and $now - (.written // $now) <= 7 * 86400 then "Pi-hole \(.parts[0].from) is up to date"
    else "not known whether Pi-hole is up to date" end
columns:
  - {name: from, position: 10, help: the version that is in use}
  - {name: to, position: 20, help: the version that is available}
  - {name: class, position: 30, help: 'security, patch, minor, digest or major'}
  - {name: notes, position: 70, help: where to read what has changed}
valid_until: $now + 86400
