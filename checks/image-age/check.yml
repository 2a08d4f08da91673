title: Image age
system: Podman, Docker
list: 1
about: >
  Finds running containers whose image is old, is no longer the one that its tag names, or is older than the one in the
  registry. `podman auto-update` is asked about containers that are labelled for it.
roles: [independent]
applies: {tags: [containers, image-age]}
every: 6h
view: updates
params:
  image_days: {type: number, unit: days, default: 180, help: how old an image may be}
  images: {type: list,
    help: "images outside Compose projects, each NAME:TAG, that skopeo (1.8 or later) looks up in the registry without a login"}
# Only the fields that are needed: command lines and labels can hold secrets.
commands:
  podman_images:
    argv: [/usr/bin/podman, images, --format, json]
    sudo: true
    present: /usr/bin/podman
    read: {type: json, empty: true}
    cap: 2M
    timeout: 20s
  podman_ps:
    argv: [/usr/bin/podman, ps, --no-trunc, --format,
      '{"Names": [{{json .Names}}], "Image": {{json .Image}}, "ImageID": {{json .ImageID}} }']
    sudo: true
    present: /usr/bin/podman
    read: {type: json-lines, empty: true}
    cap: 2M
    timeout: 20s
  auto_update:
    argv: [/usr/bin/podman, auto-update, --dry-run, --format, json]
    sudo: true
    optional: true
    present: /usr/bin/podman
    read: {type: json, empty: true}
    timeout: 60s
  docker_images:
    argv: [/usr/bin/docker, images, --digests, --no-trunc]
    sudo: true
    present: /usr/bin/docker
    read: {type: table, separator: columns}
    cap: 1M
    timeout: 20s
  docker_ps:
    argv: [/usr/bin/docker, ps, --no-trunc, --format, 'table {{.Image}}\t{{.Names}}']
    sudo: true
    present: /usr/bin/docker
    read: {type: table, separator: columns}
    cap: 1M
    timeout: 20s
  registry:
    argv: [/usr/bin/skopeo, inspect, --no-creds, --no-tags, "docker://{each}"]
    each: images
    optional: true
    present: /usr/bin/skopeo
    read: json
    timeout: 30s
facts: |
  # Docker writes nginx:1 where podman writes docker.io/library/nginx:1.
  def short: ltrimstr("index.docker.io/") | ltrimstr("docker.io/") | ltrimstr("library/") | ltrimstr("localhost/");
  # "5 months ago" as a time, and "N/A" as null. Up to two days count as now.
  def created: words | if last != "ago" then null
    else $now - (.[0] | num // 0) * ({days: 1, weeks: 7, months: 30, years: 365}[.[1]] // 0) * 86400 end;
  # A digest counts for more than a tag, and a name without either stands for its tag "latest".
  def named($name): ($name | split("@")[1]) as $digest
    | map(select(if $digest then .digests | holds($digest) else .names | holds($name) or holds($name + ":latest") end))
    | first;
  def with_id($start): map(select(.id | ltrimstr("sha256:") | startswith($start | ltrimstr("sha256:")))) | first;
  [(.podman_images.value[]?
    | {names: [.Names[]? | short], id: .Id, created: .Created, digests: [.RepoDigests[]? | split("@")[1]]}),
   (.docker_images.value[]?
    | {names: ["\(.REPOSITORY):\(.TAG)" | short], id: .["IMAGE ID"], created: (.CREATED | created),
       digests: [.DIGEST | select(. != "<none>")]})] as $images
  | {images: ($images | length), unasked: (.registry.status == "absent" and $params.images != null),
     containers: [
       (.podman_ps.value[]? | list[] | {name: .Names[0], image: (.Image | short), id: .ImageID}),
       # Docker shows the image's ID instead of its tag when the tag now names another image.
       (.docker_ps.value[]? | select(.NAMES | is_drill | not) | {name: .NAMES, image: (.IMAGE | short),
         id: (.IMAGE | if startswith("sha256:") then . else null end)})
       | .id as $id | .image as $name | ($images | named($name)) as $tagged
       | (if $id == null and $tagged != null then $tagged else $images | with_id($id // $name) end) as $image
       # Reproducible builds give their images a date in 1970 or 1980, long before there were any.
       | {name, image, found: ($image != null), created: ($image.created | if . > 1e9 then . else null end),
          outdated: ($id != null and ($name == $id or ($tagged != null and $tagged.id != $id)))}],
     registry: [.registry.each[]? | .name as $name | ($images | named($name | short)) as $local
       | {name, digest: .value.Digest, created: .value.Created, local: $local.digests,
          error: (if .status == "ran" then null else .stderr | lines[0] // "no answer" | split("msg=") | last end)}],
     updates: [.auto_update.value[]? | {name: "\(.ContainerName) (auto-update)", image: .Image, updated: .Updated}]}
rules:
  - when: .unasked
    state: unknown
    say: '"skopeo is not installed: cannot ask the registries about the param images"'
  - when: .images == 0
    state: unknown
    say: '"found no images"'
items: |
  $params.image_days as $days
  # A container gets a row in the table only while it is not ok.
  | [(.containers[] | {name, view: "none"} +
       if .outdated then warn("runs an older image than its tag: recreate the container")
       elif .found | not then unknown("cannot find its image \(.image)")
       elif .created == null then ok("\(.image) has no build date, so its age is not checked")
       elif $now - .created > $days * 86400 then warn("\(.image) is more than \($days) days old")
       else ok("\(.image) is less than \($days) days old") end),
     (.registry[] | .digest as $digest | {name} +
       if .error != null then unknown("could not ask the registry: \(.error)")
       elif .local == null then unknown("there is no local image of that name")
       elif .local == [] then unknown("the local image did not come from a registry")
       elif .local | holds($digest) then ok("same as in the registry")
       else warn("the registry has a newer image, built \(.created[:19]): pull it") end),
     (.updates[] | select(.updated != "false") | {name} +
       if .updated == "true" then ok("updated")
       elif .updated == "pending" then warn("update available for \(.image)")
       else warn(.updated) end)]
ok: >
  (.containers | map(select(.created == null)) | length) as $undated
  | "\(.containers | length - $undated | count_text("container"; "containers")) on images less than
  \($params.image_days) days old" +
  if $undated == 0 then "" else ", \($undated) on images without a build date" end +
  if .registry == [] then ""
  else ", \(.registry | length | count_text("image matches"; "images match")) the registry" end
metrics:
  - {name: age, unit: seconds, value: '.containers | by_name($now - .created)'}
valid_until: $now + 21600
# An installed podman is not enough: root must have pulled an image or started a container.
detect: {paths: [/var/lib/containers/cache, /run/crun, /usr/bin/docker]}
