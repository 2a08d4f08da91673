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
facts:
  note:
    up-to-date: the registry has the same, {digest}
    built: the present image was built on {date}
    used-by: used by {containers}
  rollback:
    image-stays: the new image stays on the host
    tag-back: the name goes back to the present image
  refusal:
    wrong-params: tag needs an id and a name without a digest, and pull takes no id
    no-registry: with Podman, the name must begin with the registry, like docker.io/library/{image}
    image-gone: 'the host no longer has that image: pull it by its digest'
  output:
    tag-restored: the tag points to the old image again
