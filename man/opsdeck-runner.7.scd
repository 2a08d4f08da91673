opsdeck-runner(7)

# NAME

opsdeck-runner - what runs on a host: the gate, the runner, the boundary and permits

# DESCRIPTION

The runner is a shell script that belongs to root. It makes every change on its
host, and undoes the change if it fails. *opsdeck host enrol* installs it. It is
not a daemon: nothing runs between two changes.

The server sends the steps for a host as one *job*. If each step is inside the
host's *boundary*, the runner starts the job. Otherwise it also needs a *permit*
from the approver's own login. Whoever proposes a change need not know which case
it is: the review says so.

# THE GATE

Each of the server's two keys is restricted to one command, which starts the gate as root: by
one line of sudoers, or directly for a root login. The gate passes requests to the runner, and
runs the commands of checks.

Either key can ask the gate for the checksums of the installed files that every account can read.
*opsdeck doctor* compares them with those of the files that an enrolment would install now.

The apply key can list the snapshots of the declared backup repositories, and those of their directories
that the boundary allows to be restored. The server shows these lists only to operators.

For a move, the apply key can also send or receive the data that a job names, while that job waits for its verdict. It must know the job's secret.

The read key cannot send a command. It names those that the enrolment has listed on the host,
with their params filled in. What a change of a check needs depends on what it changes:

A threshold, an interval or the rules
	Nothing on the host.

A command without *sudo*, or one of its params
	Nothing at once, if the boundary has "inspect command": the apply key sends the command in
	each sweep. It has no groups or credentials until the next enrolment lists it. On the
	bastion, the server runs it as opsdeck-check.

A command with *sudo*, or one of its params
	*opsdeck host enrol --all*, or the permit for a proposal that changes _fleet.yml_. Until
	then, the check is unknown.

Logins, listed commands and commands that are sent have different accounts:

opsdeck-read, opsdeck-apply
	The logins. The gate is their shell, and root owns their homes.

opsdeck-check
	Runs the listed commands without *sudo*, and cannot log in. Give this account or its group
	the read-only credentials that a check needs. Its home is _/var/lib/opsdeck-check_.

opsdeck-exec
	Runs what the apply key sends: questions, verification commands and unlisted commands. It
	runs one at a time, cannot gain rights, and keeps no process afterwards. Give it nothing.
	This needs setpriv, prlimit and flock of util-linux.

With *--no-sudo*, the gate and its list are in _~/.local/lib/opsdeck_ of your login. The commands
run as that login, and the host has no runner and no apply key.

The server sends a harmless shell command with each request. If that runs, the finding
"reachable" says "not confined". If such a login has no gate, as on a host that was only
written into _fleet.yml_, the server sends a script that runs the checks as the login.

# THE BOUNDARY

_boundary/HOST_ in the ops repo says what opsdeck's logins may do on the host. The
runner enforces a copy of it. A host without this file is only watched.

```
# boundary/web1
read /etc/nginx/*
never /etc/nginx/tls/*
may file write /etc/motd
may file write /srv/www/* owner=www-data mode=0644
may unit reload nginx.service
may package upgrade * offer=* except=*
inspect *
inspect journal nginx.service
inspect log /var/log/nginx/*error.log
```

*may* _TYPE VERB OBJECT_ [_NAME_=_VALUE_...]
	Such a step needs no permit. It still needs an approval. A step may set only
	the params that the line names, so the third line above does not allow a step
	with a mode, a copy or secrets. For a list of packages, each one needs a line.
	If a param is a list, each item must match by itself. For a unit or a container, the verb
	restart also allows start.

*read* _PATH_
	The server may read this file, even if only root can. Whether its text is shown is
	another question; see *opsdeck-repo*(5).

*hash* _PATH_
	The server may watch this file by its name, owner, mode and a keyed hash, even in
	a directory that is closed to others.

*inspect* _TOPIC_[,_TOPIC_...] [_PATTERN_...]
	The agent may inspect these topics; see *opsdeck-mcp*(7). The topic \* stands for
	all. The runner answers with the rights that every account has, or as root if a
	pattern matches the name. Logs, journals, containers and variables always need a pattern; for
	the list of containers, and to see which process has a socket, that is \*. A file
	that only root can read needs a *read* line instead. The topic command lets the apply key
	run programs as opsdeck-exec.

	A \* does not open the journals of sshd, cron, at, gettys, users' own systemd, unnamed
	transient units or opsdeck, which can contain passwords and command lines. Name such a unit in full.

*never* _OBJECT_
	No other line applies to this path, unit, container or package. Such a package is changed
	only by a step that names it. A directory is barred with everything in it. Give the real
	path, without symbolic links.

	A compose step that a *may* line covers is refused if the project has a barred container,
	compose file or env file. Without that line, the step works with a permit. A container outside the
	project that depends on it needs a line "may container restart _NAME_" beside that line.

	A unit is barred if the line names it, an alias or its template, with or without
	".service". A step for another unit still has the effects that systemd gives it, as with
	*Requires* or *Also*. A journal that has lines of a barred container
	is barred too, and so is the Podman container of a barred unit.

	A check's command is not run if it gives cat, head, tail, grep or tar an absolute path that
	leads to a barred file (except in /proc, /sys and /run/systemd), names a barred unit to
	journalctl, asks for the details or log of a barred container, or lists its Compose project.
	The check services does not find the sites in a barred file or container.
	The check is then unknown, unless that command is optional. In other lists of containers, the
	shipped checks ask for no command lines, and for no label but the project.

In a verb, object or value, \* stands for any text, including slashes. There is no
other wildcard. A line that begins with # is a comment.

No line can allow a command step, or a change of opsdeck's own files or directories. *opsdeck repo
validate* warns of the lines that it knows to be as good as root, such as one for
_/etc/cron.d_.

Without a *read* line, the runner tells only what every account on the host can find
out, and a keyed hash. Other files can still be replaced, but the review cannot show their
present text. If such a file is in a closed directory, no line names it, and no change has
written it, the approval is not bound to its content: the review says NOT SHOWN AND NOT BOUND.
That does not apply in a directory that the same change makes with "new: yes": the change fails if that exists.

On a host with Docker or Podman, the enrolment offers "may container restart \* engine=\* stays=\*". This also covers
the containers that are made later. But with the object \*, the step still needs a permit, and its review says why, if:

- an ordinary account can replace the path of a mount or device, or a directory above it; see WHAT ROOT OBEYS. The mounted data
  can belong to anybody;
- any container, even a stopped one or the same one, can write to a directory above that path;
- that path does not exist;
- the container was made by *docker compose run*;
- it has ended, has no restart policy, and ran in the foreground or under Podman, which does not record that;
- the step is a rollback step.

A line that names the container has none of these limits, and is as good as root.

On a host with a declared backup repository, the enrolment adds the line "may backup restore /\* repository=\*
snapshot=\*". To keep it out, turn it into a comment.

To add a line, propose it. This changes the ops repo and the host's copy together,
with a permit, and can be a step of a larger proposal:

```
# proposal.yml
{boundary: may unit restart nginx.service, host: web1, reason: It leaks.}
```

If a proposal with a permit writes a new compose file outside _/opt_ and _/srv_, and brings its project up, the
server adds a *read* line for that file in the same way. The review shows it.

You can also edit the file, commit and approve it, and run *opsdeck host enrol*. While
the copy on a host differs from the accepted file, no proposal for that host can be
reviewed.

# PERMITS

A permit lets one job leave the boundary, once. It is a file that only root can make,
named by the SHA-256 of the job.

To approve such a change, you type the host's name and "as myself". Your client then
compares each job with the review, logs in with your own ssh, and leaves the permit
with sudo. It asks for your password if sudo does, but only on a terminal, and only
if the host's key is in your own known_hosts. The server gets neither the password
nor your SSH agent. The login is the one that ssh knows for the host's name, or else
*personal* in _fleet.yml_.

If one host fails, nothing starts, and the proposal keeps waiting. A permit lasts as
long as the change may wait and take, at most 12 hours. A scheduled job names the start and the end of its
maintenance window, and its permit holds only then, by the host's clock (which may be five minutes slow).
If the change is cancelled or ends early, the permits
that are left are cancelled. The commit names who left them in the trailer Permit,
and sudo's log has the hash. Automatic changes never get a permit.

If the server runs under your own account, it leaves the permits for its own machine after a
typed approval, and the review says so. It then uses a copy of the runner in its state directory,
and no sudo, and its boundary always has the line "inspect \*".

# JOBS

A job runs detached, so it goes on if the connection breaks, sshd restarts or the
server dies. The server then asks the runner how it went. A job's name can be used
only once.

. The runner compares the state of every step, and the old text of every open file,
  with what the review showed. If one differs, nothing is changed.
. For each step, it saves what it needs to undo it, applies it, and waits until it is
  healthy. When steps of one type are done, it validates them. So a wrong
  configuration file is noticed before the reload. It does not write a file if a line
  would change that the review may have folded.
. If anything fails, it undoes the steps, the last one first. Then it restarts or
  reloads what the job restarted or reloaded, and runs the rollback steps of the steps
  that have begun. It reports the other rollback steps as skipped. For a rollback step
  that fails, see ROLLBACK STEPS in *opsdeck-proposal*(5).
. Otherwise the server verifies the change, and tells the runner to keep or undo it.
  After 24 hours, a job can no longer be undone.

A runner that is too old for a job refuses it with "the job has an unknown line". Run
*opsdeck host enrol* to replace it.

If the host shuts down, the present step may finish, but the job does not go on. A job
with a timer is then rolled back. Any other leaves the change interrupted, and *opsdeck
proposal review* asks whether to keep it or roll it back.

# WHAT ROOT OBEYS

Root runs or obeys a path only if no ordinary account can change it, a directory above it, or
the target of a link on the way. An account is ordinary unless it is root, the runner's own,
allowed all commands by sudo, or in a group that leads to root, such as docker; see "admins" in
_risks.txt_. In a directory like _/tmp_, only existing subdirectories can pass. A path
with an ACL passes only if its mask allows no writing; BusyBox cannot see ACLs.

The runner tests this right before each use, also in a rollback. The review tests what it may
see, and names the command that fixes it.

- A command step is refused if its program fails the test. Its arguments are not tested. To
  run an account's own program, call *runuser*(1) in a shell block of a runbook, and propose
  that block; see *opsdeck-proposal*(5).
- A user step creates or removes a home only in a directory that passes it.
- *compose up* is refused if the project's directory, a compose file or an env file fails it.
  Compose runs in a chroot, to which the runner adds each file that Compose asks for and that
  passes. So these files must be local, and not below a directory like _/tmp_. Otherwise run
  Compose in a command step. Mounted data can belong to anybody, and files in _/usr/bin_ and
  _/usr/lib\*_ are not tested.
- *compose down* takes such a project down without reading its files. No rollback starts it
  again.
- A file that fails the test is written, but not validated, except by visudo. The review says so.
  The validators of PostgreSQL, MariaDB, BIND and Caddy have the account of their service, and need no such test.

# LOCK-OUTS

A job that has something to undo starts a *timer* on its host before the first step.
If the job is not kept in time, the host rolls it back by itself. Package upgrades have
no timer, unless they share a job with a step that has one. Neither do commands without
a rollback step, nor proposals that go on without a complete copy of a project's data.

The time is 90 seconds from the last step: three times the host's *deadline* in
_fleet.yml_, but at least 30 and at most 180 seconds. The server renews it for as long
as it is verifying. It keeps the job only after both of its accounts have logged in
over new connections and used sudo. So a change is also rolled back if the server, or
the way to the host, is down for that long. If the logins work, but a failed change has to
wait for an operator, the server stops the timer.

If the host restarts in the meantime, it rolls the job back once it has booted. A job
with a reboot or command step may have asked for that, so it gets its time once more.
This needs systemd, and a host that boots as far as its services. A rollback step that the
restart has cut short is not run again.

The review has the risk "lock-out" if a step concerns sshd, PAM, sudo, accounts, keys, a
firewall, the network or a VPN. Then two more rules apply.

- The change must take effect at once. A file that a service reads needs a later step
  that reloads or restarts this service. Where there is no such unit, it needs a command
  that loads it, and a rollback step that does so again. A service that is enabled must
  also be started. The refusal names the missing step.
- Where you left a permit, your client logs in again after the verification, and tries
  sudo. If that fails, or if you have closed the client, the change is rolled back. So
  another operator has to approve a change that takes away your access.

Nothing can undo a rollback step. The review names each that concerns these things, and
after rollback steps the server logs in again. If it cannot, the rollback has failed.

New logins go to the address and port in _fleet.yml_. To move sshd to another port, let
it listen on both, change _fleet.yml_ and your own ssh_config, run *opsdeck proposal review key:HOST*,
and then remove the old port. Do the same for a new address. Replace a host key by
hand, and run *opsdeck proposal review key:HOST*.

On the machine that runs the server, no login is tried unless _fleet.yml_ reaches it by
SSH.

# FILES

_/usr/local/lib/opsdeck_
	The gate _opsdeck-gate_ with its _list_ and _list-root_, and the forced commands _gate-read_
	and _gate-apply_. The runner _opsdeck-host_, the _boundary_, and a script for each step type. Checks
	call _opsdeck-as_ to run a command under another account, _opsdeck-dumps_ to read dumps, and _opsdeck-backup_ to open a
	declared repository. _opsdeck-jobs_ reports on cron jobs and timers, and keeps what it has read
	of cron's log in _/var/lib/opsdeck-jobs_. _opsdeck-coverage_ finds the host's data in its backups, and
	keeps the answers in _/var/lib/opsdeck-coverage_. _opsdeck-images_ asks registries for newer images, and keeps
	their answers in _/var/lib/opsdeck-images_. _opsdeck-checkout_ runs git as the owner of a checkout. _opsdeck-recover_ finds a project in a backup, and loads its dumps. _opsdeck-proxy_ lists the sites of a proxy in a container. The files _unprivileged-NAME.pl_ are the parts of these helpers that
	never run as root: a helper loads them after it has changed to the unused user ID 65533.

_/etc/systemd/system/cron.service.d/zz-opsdeck.conf_
	Makes Debian's cron log the results of its jobs.

_/usr/local/lib/opsdeck/risks.txt_
	The table of paths, units and programs that are as good as root, can lock you out,
	or need a reload. The server has the same table built in. A path in a system directory,
	such as _/etc_, _/usr_ or _/var_, is as good as root unless the table lists it as harmless,
	as it does _/etc/motd_, _/etc/hosts_, _/etc/resolv.conf_ and _/var/www_.

_/etc/systemd/system/opsdeck-boot.service_
	Starts the timers again after a boot. It runs only if a job is waiting.

_/var/lib/opsdeck-host/jobs/JOB_
	The _log_ of a job, and a directory for each step with its output. For a file step,
	_old_ is the file that was replaced. After 30 days, only the log is kept, and after a year,
	only a line in _/var/lib/opsdeck-host/ended_, so that the job can never run again. A job stays
	whole if its rollback has set a file aside as _found_. So does one that waits for your decision;
	its 30 days begin when you decide.

	Once the jobs take 256 MiB, new ones need a permit. To make room, remove the files of jobs
	that have ended or are not yours, except _log_, _verdict_ and _salt_. Never remove the
	directory of a job, since the job could then be sent again.

_/var/lib/opsdeck-host/copies_
	The contents that files had when they were adopted, and before and after each change,
	up to 1 MiB each. Private files are restored from here. They count towards the 256 MiB,
	and adoptions add none beyond 64 MiB. A copy is removed a year after a change with a permit
	has replaced it, if the review showed all lines that were lost, and they had no secret.
	Other copies stay.

_/var/lib/opsdeck-host/images_, _/var/lib/opsdeck-host/replaced_
	The Docker images that steps have pulled, and the images and copies that will expire. Such an
	image is removed 14 days after a compose step has replaced it, or was rolled back. It stays if a
	container or an unresolved job has it, or if you have given it a tag of your own. A later revert
	needs the registry. Images that you have pulled or built are never removed.

_/var/lib/opsdeck-host/packages_
	The .deb files of the installed packages and of their previous versions, each verified by the hash in apt's
	lists, and for a year the record of each package step. An installed version that the lists no longer have is taken from apt's cache,
	if the file has not changed since before its installation, and has the checksums and scripts that dpkg has recorded. A step fetches the files of its old and new versions. If the
	boundary allows upgrades, a job or the check files also fetches those of all installed versions, every six hours at most.

	The files take at most 2 GiB, and do not grow beyond a quarter of the space that would be free without them. They stay if the disk
	fills up later; you may delete them then. Those of the latest step
	come first, then those that were replaced in the last 14 days, then the installed versions from small to large, and then one
	previous version of each package. To keep none, add "never /var/lib/opsdeck-host/packages" to the boundary.

_/var/lib/opsdeck-host/clock_
	The time by which jobs, copies of files and images expire. If the host's clock jumps, this
	time moves by at most a week, and then catches up gradually.

_/etc/pve/priv/opsdeck-first-ca.pem_
	The certificate that the cluster's authority had at the first enrolment. opsdeck tells clusters
	apart by it, so that hosts keep their guests when Proxmox renews the certificate.

_/etc/pve/priv/opsdeck-snapshots_
	A record of each snapshot that a guest step has taken. At most once an hour, a job or
	the check files starts the removal of those that have expired. To keep a snapshot for
	good, replace its description in Proxmox.

_/etc/pve/priv/opsdeck-copies_
	A record of each guest that a drill or a guest step is restoring, or has restored as a copy.

_/var/cache/opsdeck-lists_
	Package lists for an install that the host's own cannot serve. If opsdeck updates the host, they are removed after a day without use.

_/var/lib/opsdeck-backup-test/pbs_
	The results of _opsdeck-pbs-test_, which restores a guest's configuration from each PBS storage.

_/var/lib/opsdeck-backup-test/UID_, _/var/cache/opsdeck-backup-test/UID_
	The results and logs of an account's backup tests, which _opsdeck-backup-test_ starts,
	and the temporary files of the running test.

_/var/lib/opsdeck-drill_, _/run/opsdeck-drill_
	The facts and the log of each project's last drill and rehearsals, and the file system of the running one. _opsdeck-drill_ runs
	in a transient unit of that name. When that stops, it removes the containers opsdeck-drill-\*, their network, its
	firewall rules, the file system and the images that it has pulled. After a crash of the host, the check drills does that.

_/var/lib/opsdeck-data_
	The copies of Compose projects' data, and the data that was restored or set aside. _index/ID/parts_ says
	where each part is: data from another file system is in _.opsdeck-data_ at the top of that.
	*opsdeck host remove* leaves them. While a project's data is exchanged, the containers' restart policies
	are off, so that Docker starts none after a crash. A unit of your own that starts the
	project at boot is not held back.

_/var/lib/opsdeck-host/secrets_
	The named secrets, with their earlier values in _.old_.

_/var/lib/opsdeck-host/reserve_
	4 MiB that the runner gives up when the disk is full, so that a job can fix that.

# SEE ALSO

*opsdeck*(1), *opsdeck-proposal*(5), *opsdeck-step*(5), *opsdeck-security*(7)
