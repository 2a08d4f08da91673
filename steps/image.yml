about: >-
  Pull an image for Docker, or for root's Podman. The review shows the digest that the registry has,
  and exactly that is pulled. Containers keep their image until a later step replaces them: compose,
  or the restart of a unit. tag gives the name to an image that the host has already.
object:
  name: IMAGE
  pattern: '[a-z0-9][A-Za-z0-9._:/-]*(@sha256:[0-9a-f]{64})?'
  help: 'the name of an image, like mariadb:10.11'
verbs: [pull, tag]
default: pull
as_root: [pull, tag]
params:
  id: {pattern: '[0-9a-f]{64}', help: 'the full id of an image, in quotes, for tag'}
  engine: {pattern: 'docker|podman', help: 'docker or podman, if the host has both'}
timeout: 15m

include: containers
shared: |
  choose_engine
  # Print "ID CONTAINER" for those that were made from this name.
  users() {
    $engine ps -aq | xargs -r $engine container inspect -f '{{.Config.Image}} {{.Image}} {{.Name}}' |
      awk -v name="$object" '$1 == name || $1 == name ":latest" || $1 ":latest" == name {
        sub(/^sha256:/, "", $2); sub(/^\//, "", $3); print $2, $3 }'
  }

state: |
  case $verb:${p_id:+id}:$object in
  tag:*@* | tag::* | pull:id:*) refuse "tag needs an id and a name without a digest, and pull takes no id" ;;
  esac
  [ $engine = docker ] || [ "$(registry_of "$object")" = "${object%%/*}" ] ||
    refuse "with Podman, the name must begin with the registry, like docker.io/library/$object"
  echo "here $(image_id "$object")"
  [ "$verb" = tag ] || bind_image "$object"

show: |
  digest=$(old pull | cut -d ' ' -f 2) here=$(old here) ran=$(users | sed -n '1s/ .*//p')
  [ -z "$here" ] || printf 'note the present image was built on %.10s\n' "$($engine image inspect -f '{{.Created}}' "$here")"
  if [ "$verb" = tag ]; then
    [ -n "$(image_id "$p_id")" ] || refuse "the host no longer has that image: pull it by its digest"
  elif $engine image inspect -f '{{.RepoDigests}}' "$object" 2>/dev/null | grep -qF "@$digest"; then
    echo "note the registry has the same, $digest"
  else
    $engine image inspect -f '{{range .RepoDigests}}{{println .}}{{end}}' "$object" 2>/dev/null | sed -n '1s/.*@/remove /p'
    echo "add $digest"
  fi
  [ -z "$ran" ] || echo "note used by" $(users | cut -d ' ' -f 2)
  case $here:$object in
  :* | *@*)
    echo "rollback the new image stays on the host"
    echo revert
    ;;
  *)
    echo "rollback the name goes back to the present image"
    echo "revert tag $object id=${ran:-$here}${p_engine:+ engine=$p_engine}"
    ;;
  esac

apply: if [ "$verb" = tag ]; then $engine tag "$p_id" "$object"; else pull_images; fi

undo: |
  [ -n "$(old here)" ] && [ "$(old here)" != "$(image_id "$object")" ] || return 0
  $engine tag "$(old here)" "$object"
  echo "the name is back at the old image"
