about: >-
  Bring a project of Docker Compose up or down, with the name and files that it was started with. up
  replaces the containers whose settings or image have changed, starts those that are stopped, and
  removes those that its files no longer have. All must become healthy and stay up, and what depends on
  them is restarted. It builds nothing, and pulls only images that an earlier step has added to the
  compose file or .env, by the digest in the review. For a newer image of the same name, put an image
  step before it. Before a new image starts, the whole project is stopped and its data is copied. A
  rollback goes back to the images that ran and to that copy, and sets the newer data aside; discard
  deletes such data. Volumes are never removed. A volume may begin with ~ only while a container shows
  whose home that is. update changes tags in the files, and replaces only the containers of these images;
  patch may raise only their last number.
object: {name: DIR, pattern: '/.+', help: the absolute path of the directory with the compose file}
verbs: [up, down, discard, update, patch]
does:
  up: bring up the containers of
  down: take down the containers of
  discard: delete saved data of
  update: update the images of
  patch: update the images of
destructive: [down, discard]
timer: [up, down, update, patch]
as_root: [up, down, discard, update]
params:
  services:
    pattern: '[A-Za-z0-9][A-Za-z0-9_.-]*(,[A-Za-z0-9][A-Za-z0-9_.-]*)*'
    help: a service, or a list of them; all by default
  stays: {pattern: '[1-9][0-9]{0,2}s', help: 'for how long they must stay up, like 30s; 10s by default'}
  images:
    pattern: '[a-z0-9][A-Za-z0-9._:/@-]*(,[a-z0-9][A-Za-z0-9._:/@-]*)*'
    help: images to pull if the host lacks them; the server adds those that are new in the compose file
  from:
    pattern: '[a-z0-9][A-Za-z0-9._:/@-]*(,[a-z0-9][A-Za-z0-9._:/@-]*)*'
    help: the images to update, as the project names them now
  to:
    pattern: '[a-z0-9][A-Za-z0-9._:/-]*@sha256:[0-9a-f]{64}(,[a-z0-9][A-Za-z0-9._:/-]*@sha256:[0-9a-f]{64})*'
    help: for each image under from, its new NAME:TAG@sha256:DIGEST
  in:
    pattern: '[A-Za-z0-9_][A-Za-z0-9_.-]*(,[A-Za-z0-9_][A-Za-z0-9_.-]*)*'
    help: the compose files in DIR that an update edits; none if only the digests behind the tags change
  project: {pattern: '[a-z0-9][a-z0-9_-]*', help: 'the name of a new project, if not that of its directory'}
  files: {pattern: '.+', help: 'the compose files, with commas between them, if not the usual ones'}
  env: {pattern: '.+', help: 'the env files in the same way, if not .env'}
  backup:
    pattern: partial|none
    help: partial or none, to go on without a complete copy of the data; the change is then never rolled back automatically
  media: {pattern: '.+', help: 'mounted paths or volumes outside the project that need no copy, since no upgrade changes them'}
  mounts: {pattern: change, help: 'change, if a service is meant to lose a mount that has data, or files that are in no mount'}
  data: {pattern: '[0-9]{8}-[0-9]{6}', help: 'an ID from the check saved-data: the data to go back to, or to discard'}
timeout: 15m
include: [containers, dependents, datasets, volumes, losses, compose_services, compose_dependents, image_updates]
