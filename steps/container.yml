about: >-
  Restart, stop or start a container of Docker, or of root's Podman. It keeps its image and settings;
  to change those, use compose. It must become healthy and stay up. If the review says so, an nginx must first accept its configuration. Containers that use its network
  are restarted after it. A rollback restarts it again, after the files are back.
object: {name: NAME, pattern: '[A-Za-z0-9][A-Za-z0-9_.-]*', help: the name of a container}
verbs: [restart, stop, start]
destructive: [stop]
params:
  stays: {pattern: '[1-9][0-9]{0,2}s', help: 'for how long it must stay up, like 30s; 10s by default'}
  engine: {pattern: 'docker|podman', help: 'docker or podman, if the host has both'}
timeout: 5m
include: [containers, writable_mounts, mounts, dependents, container_nginx]
facts:
  note:
    now: now {status}, with the image {image}
    nginx-tested: it is restarted only if `nginx -t` accepts its configuration
  warn:
    needs-permit: 'it needs a permit, since {why:fact}'
    auto-remove: it is REMOVED when it stops
    dependent-may-stop: '{container} uses its network or processes, and may stop working'
  rollback:
    restart-stays: a restart cannot be taken back
    way-back: '{verb} it'
    left-alone: leave it
  no-rollback:
    cannot-start: it cannot be started again
  refusal:
    provider-lost: '{container} has lost a container that it depends on: recreate it'
    no-container: '{engine} has no container of this name'
    paused: 'the container is paused: run `{engine} unpause {container}` first'
    run-by-systemd: 'systemd runs it: use {{unit: {unit}, do: {verb}}}'
    container-gone: the container no longer exists
    nginx-rejects: 'nginx would not start again, and so keeps running: {why:fact}. If that test is wrong, stop it and start it'
  part:
    nginx-no-upstream: '{place} passes requests to {name}, which it cannot find; start that, or remove the site in :apps'
    nginx-error-at: '`nginx -t` finds an error in {place}; for more, {how:fact}'
    nginx-error: '`nginx -t` finds an error; for more, {how:fact}'
    dependent-outside: '{container} is restarted with it, and the boundary does not allow that'
