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
include: [containers, dependents, datasets, volumes, losses, compose_put_back, compose_services, compose_dependents, image_updates]
facts:
  note:
    unused-override: the project still does not use {file}
    pending-image: if such an edit names a new image that fails, that service stays down until you put the old name back
    container-runs: '{container} runs {image}'
    container-started: '{container} is {status}, and is started'
    new-project: a new project
    new-project-data: any data in its writable mounts is copied first, or the step fails; name large shares under `media`
    started-with: started with {files}
    copied: 'copied before a new image starts: {source}'
    omitted: 'not copied: {source} ({why})'
    startup-files: 'a new {container} should write these again at its start: {list}'
    data-path: it has {path}
  warn:
    new-override: it also uses {file} from now on
    unseen-files: 'it uses these files, which only an earlier step can show: {files}'
    closed-directory: 'NOT BOUND: files in a closed directory, which can change after this review'
    pending-edits: 'its files may have changed since its containers were made: such edits take effect too, and no rollback undoes them'
    tag-moved: '{container} gets another image, since the tag {image} has moved'
    unnamed-volume: '{container} has a volume without a name: if it is removed for good, nothing attaches that data again'
    data-goes-back: THE DATA GOES BACK TO {time}; what was written since then is set aside
    mounts-change: 'its mounts may change: a service can start WITHOUT ITS DATA, which stays where it is'
    unknown-origin: 'UNKNOWN ORIGIN: a local image that is named only by its ID becomes {image}, and it can be ANY program'
    digest-unconfirmed: 'the registry does not confirm that {image} has this digest now: it may be another version'
    copy-declined: 'NOT COPIED: {source}'
    skipped: 'NOT COPIED, and a rollback leaves it as it is: {source} ({why})'
    cannot-copy: 'NOT COPIED: {source} ({why})'
    files-must-be-copied: '{container} has files in no volume: {list}; a new container has them ONLY IF YOU HAVE COPIED THEM into a mount'
    files-stop-step: '{container} has files in no volume: {list}; the step fails if it would replace it'
    files-lost: '{container} has files in no volume: {list}; THEY ARE LOST'
    files-replaced: '{container} has files in no volume: {list}; a new container LOSES THEM'
    files-come-back: 'a new {container} has these deleted files of its image again: {list}'
    settings-differ: '{container} differs from its files, which take effect, in: {list}'
    scaled: '{service} has several containers, and gets as many as its files say'
    unhealthy: '{container} is unhealthy: the step fails unless it recovers, or `services` leaves it out'
    may-not-go-back: 'MAY NOT GO BACK WITH THE REST: {source} ({why})'
    dependent-may-stop: '{container} depends on the project, and may stop working'
    job-runs: the job {container} runs with the new image
  remove:
    container-removed: '{container}: {status}, {image}'
    discard-former: the data that was set aside on {time} ({size}); there is no other copy
    discard-copy: the copy of {time} ({size}); its change can no longer be reverted with the data
    orphan: '{container}, whose service the files no longer have'
  estimate:
    data-back-size: going back to the data of {time} takes {size}, and restarts the whole project
    copy-unmeasured: too many files to measure now; a copy may stop the project for minutes
    copy-size: a copy takes {size} of {free} free, and adds about {seconds} s of downtime to a restart of the whole project
  rollback:
    taken-down: it is taken down; its volumes stay
    containers-back: the containers that run now come back with their images, and with any data that was copied; newer data is set aside
    images-back: the old tags and images come back, with any data that was copied; newer data is set aside
  no-rollback:
    no-complete-copy: the data has no complete copy, so after a failure the whole change waits for an operator
    data-deleted: the data is deleted
    not-started-again: it is not started again, since {why:fact}
