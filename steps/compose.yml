about: >-
  Bring a project of Docker Compose up or down, with the name and files that it was started with. up
  replaces the containers whose settings or image have changed, starts those that are stopped, and
  removes those that its files no longer have. All must become healthy and stay up, and what depends on
  them is restarted. It builds nothing, and pulls only images that an earlier step has added to the
  compose file or .env, by the digest in the review. For a newer image of the same name, put an image
  step before it. Before a new image starts, the whole project is stopped and its data is copied. A
  rollback goes back to the images that ran and to that copy, and sets the newer data aside; discard
  deletes such data. Volumes are never removed.
  update changes tags where they are written, commits that in a git checkout, and replaces only these containers;
  patch may raise only their last number. The other verbs come from `move` and `recover`.
object: {name: DIR, pattern: '/.+', help: the absolute path of the directory with the compose file}
verbs: [up, down, discard, update, patch, send, receive, leave, start]
does:
  up: bring up the containers of
  down: take down the containers of
  discard: delete saved data of
  update: update the images of
  patch: update the images of
  send: send the files and data of
  receive: receive the files and data of
  leave: stop and remove the containers of
  start: put in place and start
destructive: [down, discard, leave]
timer: [up, down, update, patch, start]
as_root: [up, down, discard, update, send, receive, leave, start]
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
    pattern: '[A-Za-z0-9_./@+-]+(,[A-Za-z0-9_./@+-]+)*'
    help: the compose files and env files that an update edits, with a whole path if outside DIR; none if only the digests behind the tags change
  push: {pattern: 'yes', help: 'yes, to push the commit that an update makes in a git checkout'}
  project: {pattern: '[a-z0-9][a-z0-9_-]*', help: 'the name of a new project, if not that of its directory; for an update, one of several projects in the directory'}
  files: {pattern: '.+', help: 'the compose files, with commas between them, if not the usual ones'}
  env: {pattern: '.+', help: 'the env files in the same way, if not .env'}
  backup:
    pattern: partial|none
    help: partial or none, to go on without a complete copy of the data; the change is then never rolled back automatically
  media: {pattern: '[^,]+(,[^,]+)*', help: 'mounted paths or volumes outside the project that need no copy, since no upgrade changes them'}
  mounts: {pattern: change, help: 'change, if a service is meant to lose a mount that has data, or files that are in no mount'}
  data: {pattern: '[0-9]{8}-[0-9]{6}', help: 'an ID from the check saved-data: the data to go back to, to start, or to discard'}
  parts: {pattern: '.+', help: 'for receive: the paths and volumes that the old host sends'}
  needs: {pattern: '.+', help: 'for receive: those that this host must have already'}
  ports: {pattern: '[0-9]+/(tcp|udp|sctp)(,[0-9]+/(tcp|udp|sctp))*', help: 'for receive: the ports that must be free'}
timeout: 15m
include: [containers, writable_mounts, mounts, dependents, datasets, parts, volumes, losses, compose_put_back, compose_services, compose_dependents, compose_drift, checkouts, image_tags, image_updates, compose_postgres, compose_send, compose_receive, compose_start]
facts:
  note:
    closed-path: 'if this host has something in {source}, that is set aside'
    sent-twice: 'these are copied while the project runs, and their changes again once it has stopped:'
    part-not-sent: '{source} is not copied: the new host must have it'
    left-behind: once the move is verified, the containers are removed, and the data is set aside until you discard it
    started-here: its containers get the images and the data that they had, and must stay up
    part-restored: '{source} ({size}) is from the backup of {host} at {time:time}, in {repository}'
    dump-loaded: '{service} starts empty, and gets the database {database} from {file} of {time:time}'
    server-loaded: '{service} starts empty, and gets all databases from {file} of {time:time}'
    database-from-files: '{service} starts on its saved files, since the backup has no whole, recent dump of it'
    roles-loaded: '{service} gets its roles from {file} of {time:time}'
    roles-if-needed: '{file} of {time:time} may have the roles of another server: {service} loads it only for a role that it needs'
    roles-made: 'if {service} lacks a role that the project logs in with, the role is made with that password; it gets the database if it is the only login that can have had it'
    part-stays: '{source} is not restored, and stays as it is on this host'
    saved-env-file: '{file} is from the backup too, and is not shown'
    stopped-meanwhile: the project is stopped while its data is exchanged
    unused-override: the project still does not use {file}
    pending-image: if such an edit names a new image that fails, that service stays down until you put the old name back
    container-runs: '{container} runs {image}'
    container-started: '{container} is {status}, and is started'
    new-project: a new project
    new-project-data: any data in its writable mounts is copied first, or the step fails; name large shares under `media`
    named-as-before: it starts under its last name, {project}, but no longer has all the files that it ran with
    started-as-before: it starts as it last ran, as the project {project} with {files}
    started-with: started with {files}
    copied: 'copied before a new image starts: {source:fact}'
    omitted: 'not copied: {source:fact} ({why:fact})'
    startup-files: 'a new {container} should write these again at its start: {list:fact}'
    data-path: it has {path}
    postgres-converted: '{container} goes from PostgreSQL {from} to {to}: its data is dumped, loaded and compared, while no client can reach it'
    tag-committed: after the verification, {file} is committed in {checkout}, and not pushed
    tag-pushed: after the verification, {file} is committed in {checkout}, and pushed
  warn:
    port-on-address: 'it publishes {port} on the address {address}, which the new host may not have'
    outside-database-stays: the database in {variable} is outside the project, and is not moved
    saved-elsewhere: 'the backup has {source} under the name {saved}'
    mount-behind-link: '{source} is behind a symbolic link, so its container gets {target}'
    containers-stay: 'the containers keep their present images and settings: to apply the restored files, bring the project up afterwards'
    dump-cut: '{file} is empty or cut off, and is not loaded'
    dump-doubted: '{file} is not loaded, since it may be a visitor''s or another application''s: if it is right, recover again with it under `dumps`'
    dump-unused: '{file} is not loaded: if it is of another database, recover again with both under `dumps`'
    part-absent: 'NOT IN THE BACKUP: {source} starts empty'
    database-absent: 'NOT RESTORED: {service} also had the database {database}; to get it, recover again with all `dumps`, or with `dumps: none` for the saved files'
    repository-unread: '{repository} could not be read, and may have more or newer data'
    owners-lost: 'the files have lost their owners, since {account} has restored them: they all get that of the present data'
    other-image: 'the registry no longer has the image {image} that ran, so the project gets another of that name'
    has-setuid: 'the data has set-ID files, file capabilities or devices ({count} in all), which can give away the rights of root'
    saved-right: '{service} gets {right}'
    served-before: the project has run on this data until a rollback, and may have changed it
    new-override: it also uses {file} from now on
    unseen-files: 'it uses these files, which only an earlier step can show: {files}'
    closed-directory: 'NOT BOUND: files in a closed directory, which can change after this review'
    pending-edits: 'its files may have changed since its containers were made: such edits take effect too, and no rollback undoes them'
    tag-moved: '{container} gets another image, since the tag {image} has moved'
    unnamed-volume: '{container} has a volume without a name: if it is removed for good, nothing attaches that data again'
    data-goes-back: THE DATA GOES BACK TO {time:time}; what was written since then is set aside
    mounts-change: 'its mounts may change: a service can start WITHOUT ITS DATA, which stays where it is'
    unknown-origin: 'UNKNOWN ORIGIN: a local image that is named only by its ID becomes {image}, and it can be ANY program'
    digest-unconfirmed: 'the registry does not confirm that {image} has this digest now: it may be another version'
    copy-declined: 'NOT COPIED: {source:fact}'
    skipped: 'NOT COPIED, and a rollback leaves it as it is: {source:fact} ({why:fact})'
    cannot-copy: 'NOT COPIED: {source:fact} ({why:fact})'
    files-must-be-copied: '{container} has files in no volume: {list:fact}; a new container has them ONLY IF YOU HAVE COPIED THEM into a mount'
    files-stop-step: '{container} has files in no volume: {list:fact}; the step fails if it would replace it'
    files-lost: '{container} has files in no volume: {list:fact}; THEY ARE LOST'
    files-replaced: '{container} has files in no volume: {list:fact}; a new container LOSES THEM'
    files-come-back: 'a new {container} has these deleted files of its image again: {list:fact}'
    settings-differ: '{container} differs from its files, which take effect, in: {list:fact}; a rollback does not undo that'
    scaled: '{service} has several containers, and gets as many as its files say'
    unhealthy: '{container} is unhealthy: the step fails unless it recovers, or `services` leaves it out'
    may-not-go-back: 'MAY NOT GO BACK WITH THE REST: {source:fact} ({why:fact})'
    dependent-may-stop: '{container} depends on the project, and may stop working'
    stays-uncommitted: '{file} is changed, but not committed, since {why:fact}'
    names-merge: 'services that had different versions then all have {image}: to go back later, change their tags yourself, and apply that with `do: up`'
    postgres-goes-down: 'PostgreSQL {to} may not accept a dump of {from}; the change is then rolled back'
    postgres-later-rows: 'if the change fails after the new {container} has started, a rollback SETS ASIDE the rows that clients have written to it'
    job-runs: the job {container} runs with the new image
  add:
    part-sent: '{source}'
  remove:
    present-set-aside: 'what this host has in {source} is set aside, and not deleted'
    container-removed: '{container}: {status}, {image}'
    discard-former: the data that was set aside on {time:time} ({size}); there is no other copy
    discard-copy: the copy of {time:time} ({size}); its change can no longer be reverted with the data
    orphan: '{container}, whose service the files no longer have'
  estimate:
    sent-size: at least {size} go through the bastion
    received-privately: the copy waits where only root can read it; {free} are free for volumes
    data-back-size: going back to the data of {time:time} takes {size}, and restarts the whole project
    postgres-downtime: the project also stays down while {size} are dumped, loaded and compared
    copy-unmeasured: too many files to measure now; a copy may stop the project for minutes
    copy-size: a copy takes {size} of {free} free, and adds about {seconds} s of downtime to a restart of the whole project
  rollback:
    started-here-again: the same containers are started again, with the data that they had
    taken-away: the containers are removed again; if they have run, their data is set aside
    present-data-back: the present data is put back, and what runs now is started again
    taken-down: it is taken down; its volumes stay
    containers-back: the containers that run now come back with their images, and with any data that was copied; newer data is set aside
    images-back: the old tags and images come back, with any data that was copied; newer data is set aside
  no-rollback:
    no-complete-copy: the data has no complete copy, so after a failure the whole change waits for an operator
    data-deleted: the data is deleted
    not-started-again: it is not started again, since {why:fact}
  refusal:
    no-gnu-tar: 'a move needs GNU tar and Perl on both hosts: install them'
    needs-nosymfollow: 'a safe copy needs the mount option nosymfollow: upgrade to Linux 5.10 and util-linux 2.38'
    source-has-link: '{source} has a symbolic link or an unusual character in its path: write the real path into the Compose file'
    source-has-mount: '{mount} is to be left out or is a mount point, but lies in {source}, which is copied: give it a path outside that first'
    source-shared: '{containers} can write to {source} too: list it under `media` to leave it out, or stop that'
    source-twice: 'several containers each have a volume without a name for {source}: list it under `media` to leave that data out, or run only one'
    cannot-send: 'cannot read the data; for the reason, {how:fact}'
    written-while-stopped: 'something has started the project or written to its data during the last copy: stop that, and move it again'
    receive-params: 'the server writes this step: propose {{move: DIR, host: OLD, to: NEW}}'
    runs-here-already: 'this host has containers of a project in that directory: retire that first'
    needed-here: 'the project mounts {source}, which is not copied, and which is missing or empty on this host: make or mount it first'
    port-taken: 'the port {port} is in use on this host: free it, or publish another one first'
    cannot-place: 'this host cannot take {source}, since {why:fact}: change that, or list it under `media` to use what is here'
    no-room-to-receive: '{size} do not fit into {store}: make room'
    cannot-receive: 'cannot write the data; for the reason, {how:fact}'
    cannot-load-image: 'cannot load the image {image}: {error}'
    copy-differs: 'the copy of {source} differs from the original in a name, owner, mode, size or time: use a file system that keeps them'
    stream-unexpected: 'the old host does not send what the review has shown: propose the move again'
    not-received: 'no complete copy has arrived from a host on which the project was stopped: propose {{move: DIR, host: OLD, to: NEW}}'
    not-as-reviewed: 'with the other files of this host, the project would get rights that the review has not shown'
    mount-differs: '{service} would not get {source} as {target} here: write the whole path into the Compose file'
    cannot-load-dump: 'the dump does not load into {service}; for the reason, {how:fact}. To take another, recover again with `dumps` or `snapshot`'
    no-compose-file: 'the directory has no compose file of a usual name: name it with files'
    name-barred: 'a never line of the boundary bars {name}: remove the `may compose` line for this project, so that the step asks for a permit'
    name-taken: 'a project of the same name was started from another directory: use that path, or give each a name of its own'
    failed-quietly: '{what:fact}; for more, {how:fact}'
    unknown-home: 'a volume begins with ~ or $HOME, and no container shows whose home that is: write the whole path'
    unknown-data-set: '`data` must be an ID that the check saved-data lists for this project; copies expire after {days} day{days:s}{advice:fact}'
    forged-labels: '{container} or its image has labels that Compose has not made: remove it, or use a command step'
    several-projects: 'several projects were started in this directory ({projects}): give each its own'
    other-project: 'it runs as the project {project}: bring that down first'
    directory-barred: a never line of the boundary bars this directory
    no-project: 'no container was started from this directory; if you have renamed it, move it back and recreate the containers there'
    shared-network: 'these services share a network with the named ones; add them to services: {services}'
    update-only-params: only update and patch take the params from, to, in and push
    link-changed: 'the data of {source} was restored for {target}, but its link leads elsewhere now: put the link back, or recover again'
    image-missing: 'the host lacks the image {image}: put the step {{image: "{image}"}} before this one'
    down-params: 'down takes no params: to drop a service, take it out of the file, and use up'
    discard-only-data: discard takes only the param data
    containers-remain: some of its containers are still there
    none-running: no container is running
    files-name-new-image: 'the old data is back, but the compose files still name a new image: put the old one there, and roll back again'
    data-not-back: 'the old images are not started, since the old data is not back: fix that error, and roll back again'
    images-not-back: 'these containers are not back with the old image: {containers}'
    volumes-lost: 'back WITHOUT ITS DATA: {volumes:fact}'
    sharer-outside-compose: '{container} uses its network or processes, and only a container of Compose can be recreated: add {container} to a project, or update both by hand'
    dependent-barred: a never line of the boundary bars {project}, which has a container that depends on it
    dependent-untrusted: '{project} has a container that depends on it, but {why:fact}'
    state-behind-link: '{container} may keep its state in {path}, where the new image has a link or a volume. If you need the file, copy it to {target} in that volume. Then list {path} in the service''s label opsdeck.scratch'
    change-not-in-image: '{path} was changed in {container}, and the new image does not make that change. Mount your version of the file, or list it in the service''s label opsdeck.scratch'
    cannot-put-back: 'cannot put {path} back into {container}: it is saved in {archive}'
    unpaired-images: '{verb} needs each image once under `from`, and as many under `to`'
    update-params: '{verb} does not take the params services, images, files and env'
    image-unused: no container of the project has the image {image}
    other-repository: 'an update keeps the name {repository}: for another image, edit the file and use up'
    file-not-named: 'a tag is written in {file}: name that file under `in`'
    tags-unknown: 'cannot tell where its tags are written: enrol the host again'
    tag-not-found: 'no file of the project has the name {image}; if it comes from a shell, write the variable into .env'
    tag-in-pieces: 'the version of {image} is put together from several variables: write it in one place'
    tag-moves-another: 'this would also change {image}, which has the same variable: update both to the same tag'
    tag-shared: 'the project in {project} has its tag from the same line: give each its own variable, or change the line and use up for both'
    tag-variable-reused: '{variable} is used for more than an image: give the tag its own variable, or change it and use up'
    tag-file-unusual: 'the file with its tag has unusual characters in its path: rename it'
    tag-file-generated: 'Ansible or another tool writes {file}: change the tag there'
    take-commits-first: '{checkout} is behind its remote: take those commits first'
    not-committed: 'the new tags are NOT COMMITTED in their checkout, since {why:fact}: commit them yourself'
    not-pushed: 'the commit of the new tags is NOT PUSHED, since {why:fact}'
    not-a-patch: 'patch can only raise the last number of a version, or change its digest, and keeps a database in its series: use update'
    patch-unconfirmed: 'the registry does not confirm that {image} has this digest: wait for the next offer, or use update'
    digest-gone: '{registry} does not answer, or no longer has this digest of {image}: try again later'
    file-not-plain: '{file} has several names, or is not a plain file: edit it, and use up'
    image-not-running: no running container of the project has this image
    project-paused: 'a container of the project is paused: unpause or stop it first'
    tag-used-elsewhere: 'a tag is also set elsewhere, or used for more than an image: edit the files, and use up'
    no-health-check: 'the new image of {container} has no health check: use update'
    no-perl: 'without perl, this host cannot tell what a new container would lose: install it, or accept any loss with `mounts: change`'
    losses-unknown: 'cannot tell what a new container would lose ({error}): try again'
    would-lose-files: '{container} has files in no volume, which a new container would lose: {list:fact}. Stop it, save them with `docker cp`, mount them, and apply that with `do: up` and `mounts: change`; if they are of no value, list them in the service''s label opsdeck.scratch'
    copy-is-old: 'the new mount of {container} lacks its file {file}, or has another version. Stop it, copy with `docker cp {container}:PATH/. DIRECTORY`, and edit the copy only afterwards; if none of its files is of value, list PATH in the service''s label opsdeck.scratch'
    differs-from-files: '{container} differs from its files in: {list:fact}. Write what `docker inspect` shows into its files or {env}; only if the files are right, apply them with `do: up`'
    deleted-files: '{container} has deleted files of its image, which would come back: {list:fact}. Hide them with a mount, and apply that with `do: up`; if they may come back, list them in the service''s label opsdeck.scratch'
    service-gone: 'the files no longer have the service of {container}: put it back, or remove it with `do: up`'
    cannot-save: '{container} has files in no volume that cannot be saved here: {path}. Save them with `docker cp`, and add `mounts: change`'
    mount-dropped: '{service} would start without its data, since {source} would no longer be mounted on {target}: keep that mount, or add `mounts: change` to the step if this is intended'
    copy-incomplete: 'cannot copy {source:fact} ({why:fact}) before the new image starts: back it up yourself, and add `backup: partial` to the step. If it is a mount that has only media, name it under `media`'
    cannot-exchange: 'cannot replace {path}, since {why:fact}: change that for the time of this step'
    source-gone: 'cannot copy {path}, which is gone or behind a link: put it back'
    no-bind-mount: 'a copy of the data needs a bind mount of {store}: allow that{advice:fact}'
    copy-needs-space: 'a copy of the data needs {size} in {store}, but only {free} are free: make room{advice:fact}'
    place-taken: 'something else has made {place}: find out what, and try again'
    store-missing: '{store} is missing: mount its file system, and try again'
    moved-file-system: 'cannot move {from} to {path}, which is now on another file system: unmount that'
    cannot-move-aside: 'cannot move {path} to {to}: is it a mount point?'
    cannot-move-back: 'cannot move {from} to {path}: remove any link in that path, and move away what is there'
    containers-do-not-stop: 'the project''s containers do not stop: stop them by hand, and try again'
    data-moved: 'something outside the project has moved its data: put it back'
    started-during-copy: 'something has started a container while the data was copied: turn that off, and try again'
    changed-during-copy: 'something outside the project has changed its data during the copy: stop that program{advice:fact}'
    cannot-change-restored: 'cannot change {file} in the restored data: remove that difference, or propose the other steps with `data: {data}`, and change that path afterwards'
    postgres-too-old: 'opsdeck dumps and loads only PostgreSQL {major} and later: do that by hand'
    postgres-not-running: '{container} does not run, so its data cannot be taken to the new version: start it, or remove it'
    postgres-not-stopped: '{container} has crashed instead of shutting down, which empties unlogged tables: read its log, and try again'
    postgres-unusual-start: '{container} does not start PostgreSQL as the official image does: dump and load its data by hand'
    postgres-scattered: '{container} does not have all of its data and its write-ahead log in one mount, or has tablespaces: move them there, or dump and load by hand'
    postgres-replicates: '{container} is or has a standby, or has a replication slot or a subscription, which a dump does not carry on: remove that first, or dump and load by hand'
    postgres-archives: '{container} archives its write-ahead log, and a new cluster would reuse the names of those files: turn archive_mode off, and begin a new archive after the update'
    postgres-own-procedure: '{extension} has its own way to another major version of PostgreSQL: follow its manual'
    postgres-path-moves: 'the image of PostgreSQL {major} looks for its data in another place: add `PGDATA: {path}` to the environment of the service, and apply that with `do: up`'
    postgres-not-copied: 'the way back needs a copy of the data of {container}: keep it in a plain volume or directory that only this project writes to, and leave out `backup: none`. With more than 30 GiB, dump and load by hand'
    postgres-needs-space: 'a copy of the data of {container} and its new cluster need {size}, but only {free} are free: make room'
    postgres-other-version: '{image} does not have PostgreSQL {major}: name another image'
    postgres-lacks-extension: 'the image of PostgreSQL {major} lacks the extension {extension}: drop it, or stay on this series'
    postgres-prepared: '{container} has prepared transactions, which a dump leaves out: commit them or roll them back, and try again'
    postgres-closed-database: '{container} has a database that allows no connections, which a dump leaves out: allow them or drop it, and try again'
    copy-discarded: 'the copy {data} was discarded: restore the data from a backup'
  output:
    old-data-aside: 'the old data is set aside as {data}: to discard it, press p on its row in the Backups pane'
    former-data-aside: 'the former data is set aside as {data}: to discard it, press p on its row in the Backups pane'
    received-deleted: the copy is deleted
    given-to-root: '{path} now belongs to root, since an ordinary account could have changed it'
    network-made: 'the network {network} was missing, and is made: no other container is on it'
    tables-loaded: '{service} has loaded its dump: {count} table{count:s}'
    roles-taken: '{service} has loaded the dump of its roles'
    role-made: '{service} has a new role {role}, whose password is from {source}'
    role-without-password: 'NO PASSWORD for the new role {role} in {service}: if the project logs in with it, keep the change and set one, or recover again with `dumps: none` for the saved files'
    role-gets-database: 'the role {role} gets all rights on {database} in {service}, since no dump says who had them'
    role-without-rights: 'NO RIGHTS for the role {role} in {service}, since no dump says which it had: keep the change and grant them, or recover again with `dumps: none` for the saved files'
    role-absent: '{service} lacks the role {role}, which had rights in its database: make it again if you need it'
    fetched-stays: the restored data stays as {data}
    leftover-removed: '{container} is removed'
    postgres-same: '{container} has the same {rows} row{rows:s} in {tables} table{tables:s} on PostgreSQL {major}'
    postgres-rows-aside: 'ROWS THAT CLIENTS HAVE WRITTEN to the new {container} are not in the old one: they are in the data {data}'
    revert-keeps-data: a revert keeps the newer data, since services were only added
    revert-data: a revert of this change can go back to the data {data}
    log-closed: the boundary does not open the log of {container}; {how:fact}
    down-again: the project is down again
    old-images-run: the old images are back
    old-file-missing: '{container} does not have the old {path}, which is saved for 30 days in {archive}'
    no-place: '{container} has no place for {path}, which is saved for 30 days in {archive}'
    put-back: '{path} is put back into {container}; the label opsdeck.scratch can leave it out'
    file-changed-again: '{file} had been changed again; that version is in {copy}'
    old-tags-back: the old tags are back in {file}
    committed: 'committed {files} as {commit} in {checkout}'
    pushed: the commit is pushed
    settings-saved: the former settings of {container} are saved for 30 days in {dir}/{container}.json
    file-saved: '{path} of {container} is saved for 30 days in {archive}'
    not-saved: 'NOT SAVED, and lost with its container: {file}'
    does-not-start: '{service} does not start again'
    newer-set-aside: the newer data is set aside as {data}
    restart-outsiders: 'RESTART the containers outside the project that use {source}: they still see the newer data'
    data-back: 'the copied data is back: {paths}'
    log-saved: the log of {container} is saved; an agent can inspect the container-log {container}.failed
    settings-changed: '{container} has the settings of its files now, which differ from its earlier ones'
    stays-stopped: '{container} stays stopped, since somebody has stopped it'
    writes-stay: what the new containers have written to {source:fact} stays as it is
    not-gone-back: '{source:fact} has not gone back, since it was not copied'
  part:
    used-here: '{containers} mounts it'
    other-project-there: another project is in it
    git-changed: the file has other changes
    git-unreadable: 'git cannot read {checkout} as its owner'
    git-other-commits: the branch has other commits that are not pushed
    git-no-upstream: the branch follows none of a remote
    compose-failed-with: '`docker compose {command}` has failed ({reason})'
    compose-failed: '`docker compose {command}` has failed'
    without-data: '. Without `data`, the step uses the present data, which an older image may not understand'
    variable-unset: 'a variable is not set, and the containers may have got it from a shell: set it in .env, even if empty'
    variable-image-missing: 'the host lacks an image whose name has a variable: put an image step before this one'
    had-volume: '{container} had the volume {volume}'
    partial-list: '{list} and {count} more'
    whole-list: '{list}'
    unusual-path: its path has a symbolic link or an unusual character
    contains-project: it contains the compose files or a home directory
    contains-mount: it is or contains a mount point
    host-may-use: it is writable, and the host may use it too
    top-untrusted: an ordinary account can change the top directory of its file system
    parent-untrusted: an ordinary account can rename a directory in {parent}
    volume-with-driver: it is a volume with a driver or with options
    too-large: it has more than {size}
    no-room: its disk has no room for a copy
    system-path: part of the system
    media: media
    declared-media: the proposer says that it has only media
    shared-outside: 'shared with a container outside the project: {container}'
    outside-project: it is outside the project
    outside-socket: it leads to a database outside the project
    read-only: read-only
    anonymous-volume: the volume without a name {id}
    copy-failed: 'cannot copy {path} ({error}): fix that{advice:fact}'
    back-up-yourself: ', or back the data up yourself and add `backup: none` to the step'
    postgres-unread: cannot read the data of {container} with its old image
    postgres-not-made: cannot make a cluster of PostgreSQL {major}
    postgres-not-started: PostgreSQL {major} does not start with the old settings
    postgres-not-loaded: the dump does not load into PostgreSQL {major}
    postgres-differs: PostgreSQL {major} does not have the same data after the load
    postgres-extension-rows: 'a table of an extension has rows that a dump leaves out: save them yourself, and empty that table'
    postgres-disk-full: 'the new cluster has filled the disk: make room'
    outside-database: the database in {variable}
