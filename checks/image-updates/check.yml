title: Image updates
system: Podman, Docker
list: 1
about: >
  Finds newer tags and digests for the images of all running containers of root. It offers one update for each project of
  Docker Compose, and another for the next major versions. The host asks each image's registry once a day, with curl.
roles: [independent]
applies: {tags: [compose, containers]}
every: 30m
view: updates
fail_after: 2
params:
  image_wait_days: {type: number, unit: days, default: 3, help: how long the host must have known a new image before it is proposed}
  image_skip: {type: list, help: "versions that are not proposed, each IMAGE:TAG, or IMAGE:TAG@ and 12 digits of a digest"}
  image_series: {type: list, help: "series to stay on, such as postgres:16 or traefik:3.1"}
  image_push: {type: bool, default: false, help: true to push the commit that an update makes in a git checkout}
commands:
  images:
    argv: [/usr/local/lib/opsdeck/opsdeck-images, report]
    sudo: true
    read: {type: json-lines, empty: true}
    cap: 1M
    timeout: 40s
facts: |
  [.images.value[]? | (.obstacle, .fixed, .beyond | values) |= step_words($params.opsdeck_wording) | .loads = (.loads | num)
   | if .answer.candidates then .answer.candidates |= map(.seen = (.seen | num)) else . end] as $images
  | {$images, skip: ($params.image_skip | list), series: ($params.image_series | list), wait_days: $params.image_wait_days, now: $now}
  | plan_images
  | if $params.image_push then (.offers[].steps[]?, .automatic[].steps[]? | select(.in)).push = "yes" | .automatic[].push = true else . end
  # A recovery starts these, and not what the tags stand for by then.
  | .running = ([$images[] | select(.directory and .digest) | {name: .directory, image: "\(.image | split("@")[0])@\(.digest)"}] | group_by(.name)
     | map({name: .[0].name, images: map(.image)}) | by_name(.images))
  | . + {unanswered: [$images[] | select(.unasked == null and (.answer == null or .answer.error))
       | {project: .name, directory, what: .repository, from: .tag, registry, error: .answer.error,
          since: (.answer.asked // .answer.failing | num)}]}
items: |
  def name: "\(.project)/\(.what | split("/") | last)";

  # A registry that fails for a night is no alarm. One that has given no answer for a week is.
  def unanswered:
    if .error == null then ok("\(.registry) has not been asked yet")
    elif .since and $now - .since > 7 * 86400 then unknown("\(.registry) cannot be asked since \(.since | todate[:10]): \(.error)")
    else suggestion("\(.registry) cannot be asked: \(.error)") end;

  # A container that is in no project stands under its own name.
  def owner: if .directory then {project} else {owners: [.project]} end;

  # An image can have several rows, whose names must differ.
  def numbered: group_by(.name) | map(to_entries[] | .value + if .key > 0 then {name: "\(.value.name) (\(.key + 1))"} else {} end);

  [((.offers | by_name(.title)) as $titles | .updates[] | .what as $what
    | {name: name, from, to, class, notes,
       hidden: (owner + {offer: $titles[.offer // ""], rule: ((select(.shares_directory | not) | .directory | values | "patch:\(.)") // null),
                version: "\(.what):\(.to)", series: ((.series | values | "\($what):\(.)") // null)})}
      + if .held then suggestion("held back: \(.why_not)") elif .why_not then ok("not proposed: \(.why_not)") else ok("can be updated") end),
   (.unanswered[] | {name: name, from, hidden: owner} + unanswered),
   (.uncompared[] | {name: name, from, hidden: owner, state, text: "not compared: \(.text)"})]
  | numbered
ok: |
  [(.updates | length | select(. > 0) | count_text("update"; "updates") + " available"),
   (.current | select(. > 0) | "no updates for \(count_text("image"; "images"))"),
   (.unanswered | length | select(. > 0) | "no answer about \(count_text("image"; "images"))"),
   (.uncompared | length | select(. > 0) | "\(count_text("image"; "images")) not compared")]
  | if . == [] then "no container is running" else join(", ") end
columns:
  - {name: from, position: 10, help: the version that is in use}
  - {name: to, position: 20, help: the version that is available}
  - {name: class, position: 30, help: 'security, patch, minor, digest or major'}
  - {name: notes, position: 70, help: where to read what has changed}
steps:
  - {param: image_skip, add: "{hidden.version}", title: "skip {hidden.version}"}
  - {param: image_series, add: "{hidden.series}", title: "stay on the series {hidden.series}"}
valid_until: .ripe | next_time($now; 21600)
detect: {paths: [/usr/libexec/docker/cli-plugins/docker-compose, /usr/lib/docker/cli-plugins/docker-compose]}
