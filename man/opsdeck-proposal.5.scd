opsdeck-proposal(5)

# NAME

opsdeck-proposal - how a change is written, applied and verified

# DESCRIPTION

A proposal is a YAML or JSON document that asks for a change. People send it with
*opsdeck proposal new*, agents with the tool *propose*. Nothing changes until an
operator has reviewed and approved it.

A proposal may ask for any change. What is outside a host's boundary also needs a
permit from the approver's own login; see *opsdeck-runner*(7).

Everybody who may connect to the server can read a proposal, so one that contains
a secret is refused. See SECRETS.

# EXAMPLE

```
# proposal.yml
title: Announce the move on web1
reason: People should know before Friday.
steps:
  - {file: /etc/motd, host: web1, content: "We move on Friday.\\n"}
  - {unit: nginx.service, do: reload, host: web1}
verify:
  - {check: units, host: web1, within: 2m, stays: 30s}
```

# KEYS

*title*
	One line of at most 200 bytes.

*reason*
	Why the change is needed.

*steps*
	What to do, in order: at most 64 steps, counting each host.

*verify*
	What must hold afterwards; see VERIFICATION.

*rollback*
	More steps to run if the change fails, such as one that takes back a command.
	The other step types are rolled back without them. See ROLLBACK STEPS.

*runbook*
	The name of a runbook that describes the change.

*expires*
	How long the proposal waits for a decision, from 1m to 7d.

*what_changed*
	Why a proposal that was rejected is right now; see *opsdeck-mcp*(7).

# STEPS

A step begins with its type and names a *host*, or a list of *hosts*. That list may
name groups, and "all". *do* says what to do, and *timeout* how long that may take, at
most 1h. To add a step type, see *opsdeck-step*(5).

When the time is up, the step gets SIGTERM, and what is left of it gets SIGKILL ten seconds
later. Only then does the rollback begin. This does not reach work in another session, such
as a daemon, a container, or the dpkg that apt starts. Package, guest and backup steps are never
interrupted, so use a package step instead of a command that runs apt or dpkg.

@STEP_TYPES@

What a command prints may hold secrets, so it goes into neither the store nor git.
Operators see it in the cockpit, and with *opsdeck proposal output*. What a validator or
Compose has printed stays on the host; *--fetch* reads it with your own ssh and sudo.

A step with the key *reference* has no host. It writes this file of the ops repo, with
*content* or *content_base64*, or removes it, with *do*: remove. An agent cannot
replace a file that it may not read.

# FILES

The new text of a file is in *content* or *content_base64*, or *from_reference* names a
file of the ops repo. To change a part of it, give *edit* instead:

```
# proposal.yml
title: Move MariaDB to 10.11
reason: 10.6 gets no more fixes.
steps:
  - file: /home/max/scratch/compose.yaml
    host: myhost
    edit: [{old: "mariadb:10.6", new: "mariadb:10.11"}]
```

Each *old* must occur exactly once, and is replaced by *new*. Without *old*, the text is
added at the end. The server reads the file on each host when the proposal is made, and
notes in *edited* which content it found. If the file changes after that, propose the
edit again. Only an open file can be edited; see *opsdeck-repo*(5).

A wrong file may fail only at the next start of its service. So the host tests the files of
these programs, at Debian's paths, and rolls the change back if there is an error:

- sshd, sudo, nftables, nginx, Apache, Docker Compose and PostgreSQL. For _pg_hba.conf_, the
  cluster must be running, and let the account postgres in without a password.
- BIND, Caddy, dnsmasq, Docker 23 or later, HAProxy, logrotate, MariaDB, PHP-FPM, rsyslog, Samba
  and Unbound, as well as root's crontab and _/etc/fstab_, where a missing device needs
  "nofail". These tests can reject a configuration that works, so they count only if they
  passed before the step.

Consecutive file steps are tested together. Put other steps that a file depends on, such as
one that enables a module, before them.

# REFERENCES

References follow a change in the same commit, so that it is not drift.

- The reference of a file becomes what was written. A file that no check compared is
  watched from then on. If the file had drifted and the change keeps that, the review
  says so.
- Lines that the steps explain follow by themselves: the settings of sshd, cron jobs and
  sudo rights after a change of their files, a service or timer that a step names, and
  the units that are named after an installed or removed package. A line that had drifted
  before stays drift, unless a step names its unit. The review says which lines have
  followed, since somebody else could have changed one at the same moment.
- So do the host's services. Its ports follow a compose or container step, the start or stop of a
  unit, a change in _/etc_, and a package that is installed or removed.
- Any other line follows only if the proposal announces it; see VERIFICATION.

A container that a change has stopped or removed raises no alarm until it has run again, even if a
param says that it must run. The same holds for a Compose project that was taken down. The store
remembers this, not git, so remove such names from _fleet.yml_ when they are gone for good.

# SECRETS

An open file is shown with tokens like [secret-3fa85f64c1d2] in place of its secrets,
and of those values in a compose file or crontab that are not known to be harmless.
Leave them as they are in an edit or a new content: the host puts the secrets back. A
token must stay where it is recognised as a secret.

A new secret has a name, and its value stays on the host. This moves a password from a
compose file into an env file, where only root can read it:

```
# proposal.yml
title: Take the password out of the compose file
reason: Every account can read it there.
steps:
  - {secret: db, do: take, from: /srv/wiki/compose.yaml, variable: DB_PASSWORD, host: web1}
  - {file: /srv/wiki/.env, do: set, host: web1, content: "DB_PASSWORD=[secret:db]"}
```

An edit of the compose file would follow. The value is written as it is, so put quotes
around the name where the file needs them. To rotate a secret, use *do*: rotate, write
each file that has it again, and restart what reads them. A database needs a command
too, which can read the new value from _/var/lib/opsdeck-host/secrets/NAME_.

A generated secret is known to one host only. For one that several hosts share, or that
you have already, use *do*: fetch. When you approve, your client runs the command that
_~/.config/opsdeck/secrets.yml_ has for the name, such as "db: [pass, show, wiki/db]".
Without such a line, it asks on the terminal for a value of one line.
The server passes the value on, and does not store it.

A file that gets a named secret is private. A step with a secret needs a typed approval.

If a file's content is refused although it has no secret, add *harmless*: true to its
step. Everybody can then read that text in the review.

# SHORT PROPOSALS

Any single step is a proposal too, if it has a *reason*. For those below, the server fills
in the rest. Each takes *title*, *reason*, *runbook* and *expires*, and can also be a
step of a full proposal; *revert* must then be the only one. A
file that cannot be restored or adopted is skipped, and named in the reason.

A proposal can have several steps *boundary*, *param*, *check* and *append* for one file.
Propose it again if another change of that file is approved first. If a change of
_fleet.yml_ gives a host other commands to run as root, the server adds the step that lists them,
which needs a permit.

*restore*
	Restore the files that this check compares, on *host* or *hosts*. Each file that
	differed at the last sweep gets the content, owner and mode of the reference.
	A private file, and one that has lost a secret, comes from the copy on its host.
	A file that could lock you out comes with its reload; other services are not reloaded.
	Links and directories are restored too, and what the reference does not have is removed. The check verifies the
	change, unless it leaves something out, such as a file whose directory is missing and has no reference.

	```
	# proposal.yml
	{restore: files, host: myhost}
	```

*adopt*
	Make the host's present state the reference of this check; with *path*, only
	that of one file. The server reads the host when the proposal is made. A private
	file stays private.

	```
	# proposal.yml
	{adopt: files, host: myhost, reason: The new line is right.}
	```

*note*
	Write a note with this name and this *text*. It takes *hosts*, *groups*,
	*checks* and *until*; see NOTES in *opsdeck-repo*(5).

	```
	# proposal.yml
	{note: motd, hosts: [web1], text: Edited by hand on purpose.}
	```

*boundary*
	Add this line to the boundary of *host*; see *opsdeck-runner*(7).

*param*
	Set this param of *host* or *hosts* to *value* in _fleet.yml_; null removes it. In place of
	*value*, *add* adds one entry to a list.

	```
	# proposal.yml
	{param: disk_warn, value: 90, host: web1}
	```

*check*
	Turn this check on or off for *host* or *hosts*, with *do*: enable or disable. Other
	checks with the same tag stay off.

	```
	# proposal.yml
	{check: disk, do: disable, host: web1, reason: It has no disk of its own.}
	```

*confirm*
	{confirm: guests} records in _fleet.yml_ which Proxmox guest each host is,
	as *opsdeck get tree* shows it. Without
	*host* or *hosts*, this takes the hosts that have no match yet, and whose guest has
	their name or address. The review calls any other match doubtful.

*append*
	Add *text* to the end of _runbooks/NAME.md_ or _memory/NAME.md_, or create the file. A
	runbook that opsdeck comes with is copied into the ops repo first.

	```
	# proposal.yml
	{append: runbooks/moving.md, text: Announce it in /etc/motd.}
	```

*move*, *recover*
	Take this Compose project of *host* to the host under *to*, or bring it back from its backups; see MOVING A PROJECT
	and RECOVERING A PROJECT. Give its name or its directory.

*revert*
	Revert a committed proposal, or the adoption with this commit id. Only
	operators can name a commit.

	```
	# proposal.yml
	{revert: P-1}
	```

	The new proposal restores the old files and references, takes back the other
	steps, repeats the restarts and reloads, and runs the rollback steps, in the
	order of a rollback. It has no verify entries. Its reason names later changes of the same
	files. Some steps, such as commands, are not reverted. The
	review of a change says so beforehand. To revert a new file without a permit, its line
	in the boundary needs the verb \*.

	*only* names a package or an application of the change, or a list of them. An application is
	the directory of a compose step, or its last part, and includes the steps on files in it.
	Applications keep today's data. With *data: old*, they go back to the copy from before the change,
	and the newer data is set aside. For packages, see PACKAGE UPDATES.

	A file with secrets comes from the copy on its host. An old file cannot be
	restored if it was larger than 1 MiB, or if the review was not bound to it. If
	the change installed a package and wrote a configuration file that it brings, that
	file stays, as it does after "apt-get remove".

*retry*
	{retry: P-1} proposes an update of the server's again, after it has failed or was rejected.

# VERIFICATION

After the steps, opsdeck logs in again to each changed SSH host, with the read
login and with the apply login. If a login fails, the change is
rolled back over the connection that is still open. If the login still fails
then, the change waits for an operator.

If a step reboots the host (also a command like systemctl reboot), or the host
is shutting down or has a shutdown scheduled, opsdeck waits up to 15 minutes
until it has started again. It does not wait for a reboot that is more than 10
minutes away. A freeze ends the wait. The alarm "unreachable" allows a rebooting host ten minutes,
since a server with guests can need that long.

On a terminal, the progress leaves out the checks that pass, and the steps of a change on one host
that print nothing.

Most proposals need no *verify*; see WHAT WORKED BEFORE. Its entries run next. Each has a *host* or *hosts*, and these keys:

*check*
	This check must be ok; it may have suggestions. It uses the references and params as the proposal would
	leave them. It cannot verify a proposal that changes its own directory.

*command*
	Or this command must succeed within *timeout*. It runs only once, unless the
	entry has one of the next two keys. It runs without rights, and the host's boundary
	needs "inspect command" or "inspect \*". A command that needs rights, or a set-user-ID program,
	must be a step.

*within*, *stays*
	How soon the entry must be ok, and how long it must then remain ok without a
	break; at most 30m each. It is repeated every two seconds. Each check has
	defaults, which the review shows.

*announce*
	With a *check* whose reference is lines: the change adds or removes lines with
	these words, such as "9100" for ports. They become part of the reference. Give a
	text or a list; \* stands for any text, and + or - in front allows only new or only
	lost lines. The entry is ok once each fits such a line, or one that the reference
	has already. Whatever else differs stays drift, and does not fail the entry.

Drift is not ok for any other entry.

A change that fails is rolled back; see JOBS and LOCK-OUTS in *opsdeck-runner*(7).

# WHAT WORKED BEFORE

Before each wave, opsdeck runs the checks services, units, containers and dns-server on its hosts. It also
runs services on each host whose reference has an upstream there. After the wave, all that worked
must work again within a minute (units: 30 seconds). What was broken before does not count. A new
service must work too, unless another one was already broken. If services reports that a
certificate expires soon, that fails no change, not even as an entry of *verify*.

A service may disappear if a step stops or removes its unit, package, container or Compose
project, or removes a site from _sites-enabled_ of nginx or Apache. It may also disappear if *compose up* removes its
container, if it was a local upstream that no site uses any more, or if its container now answers on another published port. Announce any other loss,
such as a site that you delete from another file, or a port that you close. Then the service's line in
_refs/HOST/services_ may change, but an error such as the status 502 still fails. The one exception is a site
whose own container the change stops or takes down, while its proxy still has it.

```
# proposal.yml
title: Retire the old shop
reason: It has moved.
steps:
  - {file: /etc/nginx/conf.d/shop.conf, do: remove, host: web1}
  - {unit: nginx.service, do: reload, host: web1}
verify:
  - {check: services, host: web1, announce: "-*//shop.example/*"}
```

The host also fetches the front page of each HTTP service, and the pages in its param *pages*. With each, it fetches
up to 12 style sheets, 12 scripts and 24 images that the HTML names on the same origin. It follows no link. A page
that had the status 200 has stopped working if:

- it has an error status other than 401, 429 or 503, or changes from HTML or JSON to an untitled other type
- it loses its title or its end, or its title becomes that of a default page or has an English word such as "error"
- it shrinks to under a quarter, or to under half with another title
- one of its files gets an error or turns into HTML; a file with a new name counts if it replaces one that worked
- its style sheets or scripts shrink to under a quarter, or it no longer has a style sheet from this host

If a page now gives no answer in time, the change ends as "applied, not verified". The host has 15 seconds for all
probes and pages, and leaves out the rest. URLs that only the bastion probes are not compared. A page from the
application's own cache can hide a fault. To replace a page on
purpose, announce its service.

If something has stopped working, an approver at a terminal has 30 seconds to type "keep".
Otherwise the wave is rolled back. But if the wave has package steps or rollback steps, or
nothing that can be undone, it stays as it is: its timers stop, an alarm is sent, and the
change waits for an operator, who can roll it back for one day. A failing entry of *verify*
does not wait: it rolls back packages, and runs the rollback steps.

If one of these checks has no result before the change, it gets three tries. Then the change does
not start: a scheduled one tries again later, and any other needs a new review. A check that
had no result in the last sweep stops nothing, and the review says that it may go UNTESTED.

Each rollback is tested in the same way. If a service does not come back, an alarm is sent,
and the change waits for an operator.

If a changed host has neither a verify entry nor a service that answers a probe, the result
is "applied, not verified by any probe", and the record has the state applied. The same state
follows if the review said NO PROBE about a service, and no verify command tests its host. If
other services have answered, the result names that service.

If a step names a unit, container or project that has an alarm, that check runs again at the end, and
the result says whether the alarm has ended. An alarm that is still open rolls nothing back.

# ROLLBACK STEPS

A rollback step undoes one step on the same host, and runs only if that step has begun.
Here, the dump is not loaded if it could not be made:

```
# proposal.yml
title: Migrate the database
reason: The new release needs it.
steps:
  - {command: [/usr/local/bin/db-save], host: web1}
  - {command: [/usr/local/bin/db-migrate], host: web1}
rollback:
  - {command: [/usr/local/bin/db-restore], host: web1, undoes: db-migrate}
```

*undoes*
	The whole text of that step, or whole words of it that no other step has. The text of a
	command is its program and arguments, separated by spaces. You can leave out the
	program's directory. Each argument counts as one word, except for a script.
	Other steps read as in the review,
	such as "unit stop app.service", or "file write /etc/motd" for an edit. You can
	leave the key out if the proposal has a single step, even on several hosts. A step
	that occurs twice on a host cannot be named: make the arguments differ, or write
	two proposals.

A step that fails has begun, unless it fails while the runner compares or saves the
state. So a rollback step must also be safe after a step that did only a part of its work.
If a command has succeeded and has no rollback step, the outcome names it after "NOT UNDONE".

Write the rollback steps of the last step first. They run in the written order, after
the runner has restored the files and services of their job. If a service must be down
meanwhile, add rollback steps that stop and start it. If the steps go back and forth
between hosts, each visit to a host is a job, and the last job is rolled back first.

Because files are restored first, a rollback step is refused if a file step writes its
program. Install the program with an earlier proposal; do the same for a program from a
package, or a script that you pass to an interpreter. A rollback step that is the same
command as its step is allowed, and runs the old version.

If a rollback step fails, the remaining ones on that host are not run, and the change waits for an operator. Files and services are still restored. *Other hosts still run their rollback steps*,
so do not let one host delete a backup that another host needs. No rollback step runs
twice: finish the rollback by hand, and then approve the change with *--keep*.

To end a lock-out, a rollback step runs even then if it is the same command as its step,
such as a reload, or if either of the two is a known program or unit for logins, the
firewall or the network, such as usermod, nft or ip. The runner does not look into scripts
or arguments for that.

# WAVES

A change of several hosts goes to the first host that its steps name, then to the
next two, then four, and so on. A host that has a quorum check, is a Proxmox node
or is rebooted is always a wave by itself. Each wave is applied and verified before the next one starts.

Snapshots of guests without a *name* must be the first steps. They are all taken at the
start of the first wave, and expire only if the last wave succeeds. If a guest step names
a host, the server notes that in *guest_of*, and refuses the step once the host is another guest.

A verify entry for a host that is not changed, such as a load balancer, must pass
after every wave. An entry for a changed host must pass after its own wave and
each later one, unless it is a command that runs only once. To test something
that holds only at the end, verify it on the last changed host.

The first failure stops the change and rolls back that wave. Earlier waves stay
changed. The other hosts, and any reference steps, become a new proposal that
needs its own approval. If a wave does not finish, your decision
deals with that wave only, and the rest is not proposed.

Steps that go back and forth between hosts that do not all get the same steps
(drain a proxy, change a server, enable it again) run in the written order, as a
single wave. The review says so.

# STATES

A proposal is in one of six states. The reason follows in parentheses.

waiting
	An operator has to act. Usually the proposal waits _for approval_. If it is
	_outdated_, something that the review showed has changed: review it again.
	If it is _cancelled_, an operator has taken its approval back.

	With _interrupted_ or _check the host_, a host went down or stayed out of reach,
	or the rollback failed or was left to you. Look at the host, then review the change: approving
	keeps the hosts as they are, and rejecting rolls the change back.

	With _commit missing_, the change has run, but git has failed. Use
	*opsdeck proposal retry*.

queued
	It is approved, and its note says what it waits for; see THE QUEUE.

running
	It is being applied, verified, rolled back or committed.

done
	The change has succeeded and is _committed_, or the question is _answered_.

failed
	If it was _rolled back_, the steps that can be undone were undone. If it was
	_aborted_, opsdeck knows of no step that was undone: none had begun, or there
	were only restarts, or commands without rollback steps. The screen of all sites
	always says aborted. If it was _partly applied_, earlier waves stay changed, and
	the record has the result for each host.

closed
	It was _rejected_, _withdrawn_ or _expired_ without a change, or an operator has
	_checked by hand_ a change that did not finish. If the bastion's clock was ahead
	and is set back, a proposal that has expired too early waits again. One that was
	queued needs a new approval.

In JSON, this text is *status*. The key *state*, the audit log and the record in git
have a finer name for programs, such as "proposed" or "committed".

If a change did not succeed, the subject of its commit begins with "Failed", "Rolled
back", "Partly rolled back", "Partly applied" or "Resolved".

# THE QUEUE

A change is approved either for now or for the next maintenance window (*maintenance* in
*opsdeck-policy*(5)). Until it starts, *opsdeck proposal cancel* takes the approval back. The queue
survives a restart of the server, and a freeze holds it.

Up to 16 changes run at the same time. Two changes run one after the other if they touch:

- the same host, or a host and its node, jump host or reverse proxy;
- two voters or Proxmox nodes, even of different clusters;
- two resolvers, or both hosts of a group that has just two.

A change of the ops repo's configuration runs alone, and so does a reboot of the bastion. Changes
start in the order of their approval. Of the updates, images go first, then packages, then those
that reboot, and the bastion last. A new version goes to one host first, and each success allows one
more at the same time. If you approve a single change for now, you watch it, and leaving before
its start cancels it. Any other change also waits while the partner of its host is broken, or while a failed change
of the host waits for you. All wait while the policy refuses them, or commits are not accepted; later changes may then overtake them.

When its turn comes, the policy and all that the review bound are checked again. A change becomes
_outdated_, and waits for a new decision, if:

- anything differs from the review;
- one of its versions has failed on another host since the review;
- a change that it had to wait for has failed, and is not rolled back;
- its window has ended, or it was approved for now and has waited for six hours.

If a host is not ready, as during a backup, a scheduled change tries again every five minutes.
No job starts outside the window, and each host checks that by its own clock. A job that
has started is finished. The next briefing says what was done, what was rolled back and what waits.
If you sign your commits, they are missing until you run *opsdeck proposal retry*.

A change cannot be scheduled if it needs your login afterwards, a secret from you, or a passphrase
at the console, or if its data gets no complete copy.

# PACKAGES

```
# proposal.yml
title: Upgrade nginx on web1
reason: It fixes a security hole.
steps:
  - {package: nginx, do: upgrade, host: web1}
  - {unit: nginx.service, do: restart, host: web1}
verify:
  - {check: units, host: web1}
```

apt chooses versions from the host's package lists. *version* chooses another one,
regardless of the host's pins.

The review shows apt's simulation, who holds the dpkg lock, held packages, edited
configuration files, running services that use the packages, and signs that a
reboot will be needed. It refuses an upgrade that would remove or downgrade a
package or change a held one, and a host on which dpkg has not finished. The
proposal becomes outdated if the simulation changes.

An upgrade of *all* lists the packages that apt keeps back. On a Proxmox node it is a
dist-upgrade, and the review names the packages that this removes. No step removes
proxmox-ve or pve-manager.

apt waits up to 60 seconds for the lock, and is never killed. Questions get their
default answers. A package may restart its own services. Unless the step has *offer* (see
PACKAGE UPDATES), opsdeck restarts only what a unit step names. The step never reboots. The record lists the installed versions, the
kept files, the services that stopped or were not restarted, and whether a reboot is
needed.

If the package lists no longer have an old version, the review warns you, and a
failed change waits for an operator.

opsdeck does not reinstall a package whose files are damaged. For that, run
"apt-get install --reinstall NAME" as root on the host.

# PACKAGE UPDATES

The check updates proposes one upgrade of all packages for each enrolled host with apt. Its step
has the param *offer*. Updates that appear after the review are not installed. If a reviewed version
is no longer available, the proposal is outdated, and nothing is changed. A proposal that removes a
package is destructive, and needs a permit. A rejected proposal comes back when its versions change.
A package that you leave out of the review takes the others from its source with it.

A proposed security update becomes an alarm after ten days (the param updates_days). So does any
update from a source that does not mark security updates, such as those of Proxmox and Raspberry Pi.

The review refuses a new kernel that does not fit into _/boot_, or into an EFI partition of
systemd-boot or proxmox-boot-tool. It prints a command that proposes to remove the kernels that apt no
longer needs. The review does not show the files of a package, so a watched file that the update
changes is drift.

Kernels that apt no longer needs get a proposal of their own. It leaves out the running kernel, the last other one
that has booted, and those that GRUB, systemd-boot or proxmox-boot-tool is set to start. There is none while
no earlier boot is known, or if GRUB chooses its entry by number. No step removes the running or a pinned kernel.

## Package lists

A host gets a proposal to refresh its lists, now and every day, in these cases:

- The lists are more than three days old, or a review has found that the archive no longer has their
  files. The updates wait for the refresh.
- A source has no list, and the daily refresh has not tried it. If no source has a list, run
  "apt-get update" on the host to see why.

*opsdeck proposal review updates* offers to run the refresh at once, and then shows the updates from
the new lists. A refresh names the sources that fail, and keeps the lists of the others.

An install needs no refresh. If the host's lists cannot satisfy it, or name files that the archive no longer has, its review fetches
fresh lists into _/var/cache/opsdeck-lists_, and the step installs the reviewed versions from those. The host's own lists stay as they are.

## Restarts

opsdeck restarts the services that have loaded an old program, shared library or module. The review names
them, and those that the scripts of the installed packages restart. The script of a new version may
restart other running services; the record of the change names these. If a package stops its own
service and does not start it again, opsdeck starts it, unless it is disabled or another service has
replaced it.

A unit that you have stopped or disabled stays so, even if a package's script starts it. That also
holds in a rollback, whose record names the units that you have stopped since the change. If a script
would restart a running job, the update waits up to ten minutes for the job, or skips that restart.

opsdeck must not run a job twice. So it restarts only units that the host starts by itself, and does
not start the units that they want. A unit that you have written must also listen on a socket, or have
a setting such as Restart=on-failure or Type=notify. Any other unit may be a job: it keeps the old
files, and the review names it.

A Java service counts if it has an updated jar open. Python, Perl and Ruby do not show what they have loaded. So
every service that runs the interpreter counts for an updated module of its language, except a unit that is as its
package made it, if that package does not need, recommend or suggest the module. What such a unit starts in turn, as supervisor
does, always counts. So does a virtualenv of the system's Python, but no container. A module causes no reboot. The check restarts reports
those that were not restarted. It does not see modules that were updated without opsdeck.

## Reboots

If a restart would end sessions, guests or the network, opsdeck leaves the service running, and marks
the host as needing a reboot. The proposal ends with {reboot: if-needed} if the host needs a reboot
already, if it updates a kernel, microcode, libc6, dbus or systemd, or if the script of an updated
package can ask for a reboot. Any other reboot becomes a proposal of its own after the update, and the
briefing counts it.

A host that needs a passphrase to boot is left for you to reboot, and the reboot of its Proxmox node
cannot be scheduled. That includes a host with an open LUKS disk that _/etc/crypttab_ does not name.
If the host can boot without that disk, name it there with "noauto".

## Failures

If a service stops or fails its probe, the old versions come back. The review warns if it restarts a
service whose ports have no probe. The probe of a site asks only for its front page and the paths that
it passes to other programs; add other pages to the param urls.

A failed update waits for an operator instead, with an alarm, in these cases. The review warns of each,
and the host gets no further updates until the change is reviewed.

- Neither the host nor the archive has the old versions. To roll back, add a source that has them, such as
  snapshot.debian.org, run "apt-get update", and review the change again.
- The proposal updates a kernel or a Proxmox node, and reboots; see REBOOTS.
- A service went to another series, as from 1.2 to 1.3, and may have converted its data. Such an update
  has the class minor, unless it is a security update. The review of all updates can
  allow the rollback, for example for a service that keeps no data.

## Reverts

A rollback and a revert use the files that the host has kept (see FILES in *opsdeck-runner*(7)), or else the archive.
The revert of an upgrade is the step {package: all, do: revert, update: ID}, where the ID names the host's record
of the upgrade. With names in place of all, it takes back those packages and the others from their sources. The
proposal also adds the versions to the host's param updates_skip.

The revert removes the packages that the upgrade has added, unless they are in use. It leaves a whole source as it is if one of its
packages has changed again or is on hold, or if an old file is gone; the review names these. It is refused if apt would change any other
package. The packages that it brings back count as installed by hand.

_/etc/apt/apt.conf.d/51opsdeck-reverted_ bars unattended-upgrades from the reverted packages. A package leaves that list with
the first package step that finds it at another version.

## Suspect versions

After a rollback, the suspect versions are held back on every host, and the other updates are proposed
without them. If a security update is held back, the check warns, and the briefing says so.

If dpkg could not configure a package, or if all units and ports that failed on the host belong to
updated packages, only those packages are suspect. The failure names them, and :updates lists them all.
This is a guess: if a library was at fault instead, it is tested again on the next host. In all other
cases, and always with a new kernel or on a Proxmox node, all versions of the change are suspect.

If you skip one of the suspect versions on any host, all hosts get the others. If you do nothing, the
host of the failure gets a new proposal when one of the versions is replaced, and the other hosts after
ten days. Either way, the review warns until the update has worked on the host of the failure.

If the failed update was approved for the maintenance window, the rest of it is installed in the same
window, and its commit names the proposal that you approved. The rest waits for a new approval instead,
and the briefing counts it among the waiting updates, if:

- it has a version that you have not seen, a reboot, or a step that needs a permit or a second person;
- you have cancelled a change in that window, frozen all changes, or reviewed the stopped update again.

If you downgrade a package by hand, the newer version is proposed again until you skip it. While the
first update is among opsdeck's recent changes, the review warns of this, and the host's automatic
security updates wait.

# CONTAINERS

```
# proposal.yml
title: Update the wiki
reason: Its image has fixes.
steps:
  - {image: "ghcr.io/example/wiki:2", host: web1}
  - {compose: /srv/wiki, do: up, host: web1}
```

The review shows the digest that the registry has for the name. If that changes before
the approval, the proposal is outdated. To move to another tag, edit the compose file or _.env_ in
place of the image step: the server finds the new names, and the review shows their digests.
For _.env_, the compose file must be watched, and the step must set every variable of the name.

Before an approval, a host asks only Docker Hub, ghcr.io, quay.io, lscr.io, the registries
that it has images from, and those that a line like "may image pull REGISTRY/\*" names.
A name with @sha256:DIGEST needs no question. With Podman, or a registry that needs a
login, the host must have skopeo.

A container has failed if it exits with an error. One that restarts or is unhealthy has three minutes to
recover, or up to ten if it is unhealthy and keeps writing to its log. These times grow with *stays*.
Before a rollback replaces the containers of a project, the host saves their logs. Where
the boundary has "inspect container-log", operators see the last lines with the change, and the
agent can inspect the container-log _NAME_.failed. The containers of other users than
root, and Compose with Podman, are not supported. A project is not started if an ordinary
account can change its files; see WHAT ROOT OBEYS in *opsdeck-runner*(7). A volume may begin with ~ only while a container shows whose home that is.

# IMAGE UPDATES

Each project gets one proposal for its routine updates, and another for major versions. A new digest
behind a tag like latest counts as major, unless the version labels show a smaller step. Only one change
of a project can be queued, so approve the two for different nights. An image that is named by a digest alone follows latest, always as a
major version.

If several projects were started in one directory, the step names one with *project*, and no auto rule covers them. A project
whose name is also used in another directory can be updated, unless both have a service of the same name.

Images of a project move together if they have the same version, and their names differ only after the last slash. An image that was built before the
running one is no update. opsdeck reports, but does not propose, the major version of a database other than PostgreSQL, and a
tag that it cannot change; see below. A new digest needs no edit, so it is proposed there too.

The params image_skip and image_series in _fleet.yml_ hold the versions that you have skipped, and
the series to stay on. An update that is held back, because the new container would lose something, is
also a suggestion.

The check image-updates proposes compose steps with the verbs update and patch. The host pulls
each image under *to* by its digest, so a tag that moves later does not matter. It then changes the tags where they are written: after
"image:" in any file that Compose reads, in the default of a variable, or in the project's env file. *in* must name these files, which
may be private. A name gets the digest only if it had one. Compose must then see no other change, and the references follow.

A tag is not changed if its file says "Ansible managed" or the like, if its version is made of several variables, if its variable is
used for more than images, or if another running project has it from the same line. An *env_file* may pass the variable on: containers
that keep its old value do not count as drift.

After the verification, the edited files that git tracks are committed, unless they have other changes, or the checkout is on no branch, or in a
merge or a rebase. With *push*, the commit is pushed if all that are not pushed yet are opsdeck's. A commit
or a push that fails is reported, and leaves the update in place. The commits are not signed.

After a copy of the data, it replaces the running containers of these images, and those that share their
namespaces. A job with such an image runs if a running service waits for it. No other job runs, no stopped service is
started, and all other images stay as they are, even if their tags have moved. If the registry no longer has a
digest, nothing is changed.

patch can only raise the last number of a version such as 2.4.1, or take a new digest for
it. So its boundary line is not as good as root, as long as you trust the image's publisher:

```
# boundary/web1
may compose patch /srv/wiki in=compose.yaml from=example/wiki:2.4.* to=example/wiki:2.4.*
```

If the project has such a line, the registry must also confirm that the tag still has the digest.

# A MAJOR VERSION OF POSTGRESQL

update dumps and loads the data of a container whose tag and variable PG_MAJOR name the same version, 12 or later, if the new tag names
another. With *data*, it does not. That happens after the copy, and before any container starts, in two containers that have no network and
run as the owner of the files. The new cluster is made beside the old files, and replaces them only if both servers have the same
roles, passwords, databases, encodings, locales, extensions, relations, rows, sequences and large objects. Materialized views and generated
columns are computed anew. The new server gets the old one's _postgresql.conf_, _pg_hba.conf_ and the like. The step fails, and the old server stays, if the new one
rejects a setting, or if the dump lacks rows that a client has written to a table of an extension. The old server gets all the time that it needs to shut down.

The review refuses a server that is stopped or does not start like the official image, that replicates or archives its log, or that has tablespaces,
TimescaleDB or Citus. It also refuses if the data cannot be copied, if the disk has no room for the copy and the new cluster, or if the new image
would look for the data outside its mount. With a mount on _/var/lib/postgresql_, the data moves from _18/docker_ to the directory of the new version.

A prepared transaction, or a database that allows no connections, is refused there too. An extension that the new image lacks is found after the
pull, before anything stops. For these, the host logs in as POSTGRES_USER; if it cannot, they make the load fail. The messages of PostgreSQL may
quote rows, and so stay on the host.

The proposal has a *timeout* of one hour, and a revert the usual 15 minutes. No auto rule covers it.

# WHAT A NEW CONTAINER KEEPS

Before a container is replaced, the host compares it with what Compose would make of its files: variables,
mounts, ports, networks, addresses, aliases, labels, the command, the user, rights, devices, limits and the restart policy.
An update is refused if they differ. The review of up names the differences, which then take effect, and
the former settings are saved in the job's directory. No value is shown.

Both are refused if the container has written data outside its mounts, unless the step has "mounts: change" or
*data*. Each such path is then saved there too, if half of the free space is enough; otherwise it needs "mounts: change", and your own copy.
A new mount that takes the place of such files must have each of them, with the same size and no older time, or the step fails. These files are no data:

- those in directories named _tmp_, _cache_, _log_, _run_ or the like, those with names like _\*.pid_, and the session files of web frameworks.
  But a database among logs is data, and names count only down to a directory _uploads_, _media_ or _documents_;
- programs and libraries that a start has installed;
- those below the paths in the service's label *opsdeck.scratch*, which has commas between them;
- those that were last written within two minutes of a start, unless they look like a database, uploads or a key, by name or content. If they are
  more than 20 or have more than 64 KiB, the container must also be an hour old.

Files of the last kind are saved, and so are links and empty files. One is put back, with a restart, if the new container has not written it, or
if the old one wrote it again at a restart, and so may keep its state there. The outcome names the others that differ. Nothing is put into
a mount, through a link, or into a container that gets other variables, mounts or commands. If the new image has a link or a volume in the place of such state, the step fails.

What a container writes as it is stopped is data too, and makes the step fail before it replaces anything. A container of another project that is recreated with it gets such files back.

A file of the image counts as edited if the old container has changed more of
its lines than the new one. An edit cannot be put into another image: the step fails, and its rollback keeps the edit. A file of the image that was deleted after the start holds an update back.

The review names the containers that depend on the project. One that shares a namespace is recreated from the files of its
own project, under the same rules. Another is restarted if an address has changed that it may have kept: because its command, a variable like BACKEND or its nginx,
HAProxy or Varnish names the service, or, within the project, other variables or *depends_on* do.

A rollback first saves the data that the new containers have outside their mounts. It does not start a container that has the restart policy always or unless-stopped, and that you have
stopped since the step. On a host without Perl, which the comparison needs, up needs "mounts: change".

# COMMITS OF A CHECKOUT

The check compose-commits fetches the remote of each checkout that has a running project. It proposes a checkout step for the new commits,
then *compose up* for each running project whose configuration they change, and a restart of each container that has a changed file
mounted. Commits share a proposal if they touch the same project or need the same image. Of more than ten, the oldest count as one.

The review has the commits, the diff of the first 100 files, new symbolic links, and each service's new rights: all of its
new settings that are not known to be harmless, such as capabilities, devices, ports, mounts and env files. Variables are only in the diff. A diff is shown by the rules for a file step. To list the rights,
Compose runs without rights and without a network, and sees only the commit's files and the untracked env files, without their secrets.

The step changes nothing if a file that the commits change has other changes, is untracked or ignored, needs a filter of git, is a
submodule, or would lose its owner or group. A changed file keeps its mode. A rollback touches only these files, and gives one that has changed again the suffix
_.before-rollback.JOB_. It starts no new project, takes none down, and builds no image.

# THE DATA OF A COMPOSE PROJECT

A new image may migrate its data, so that the old image can no longer use it. Before a new
image starts, the step therefore stops the whole project and copies its writable volumes and
mounts. The review lists them, with the space and the downtime; a mount that the change adds is
copied too, but not listed. If the space is lacking, the
step fails before it stops anything. For more than about 30 GiB, give up a longer *timeout*.

A rollback brings back the images and the copy together, and sets the newer data aside. So does
a later revert with *data: old*, whose review names the time that the data goes back to, unless the change only
added services that do not mount that data. *opsdeck get backups* lists copies and newer data with
their IDs and sizes, and the runbook saved-data says how to get newer data back.
A copy expires after 14 days. Data that was set aside stays until you
discard it:

```
# proposal.yml
title: Delete the data of the failed upgrade
reason: It has no orders that we need.
runbook: saved-data
steps:
  - {compose: /srv/wiki, do: discard, data: 20261122-070500, host: web1}
```

If earlier file or path steps of the change have edited the data, they run again on the restored
data; command steps do not. The step fails if a directory above such a path has another owner,
mode or ACL there.

These writable mounts are not copied. The review warns of each, and the outcome of a rollback names it after "NOT UNDONE":

- the system's directories;
- mounts outside the project that another running container can write to, or that have a name like _movies_ or
  _downloads_; list others under *media*;
- a share that cannot be copied and has no database at its top. That is a directory with such names in it, or with
  more than 30 GiB. up copies the project's own data whatever its size, and Btrfs and XFS clone it.

In these cases, the copy would be incomplete:

- A variable such as DB_HOST or DATABASE_URL, or a mounted socket, leads to a database outside
  the project. opsdeck cannot see a database that only a configuration file names, or that
  the project's present containers do not use yet.
- A container outside the project can write to the project's own data, or any program does so
  during the copy.
- The data cannot be replaced by renaming it: it is or contains a mount point, the project's
  directory or a home, its path has a symbolic link, or it is a volume with a driver or options.
- It is a directory in _/etc_ or _/usr/share_, which the host may use too, or an ordinary account
  can rename a directory above it.
- The disk has no room for the copy, or it is a database of more than 30 GiB.

The step then needs "backup: partial" to copy the rest, or "backup: none" to copy nothing. An offered
update has the first by itself. Make a backup yourself before you approve it. No step of such a proposal has a timer. If the change fails once the new
containers are being started, it waits until an operator keeps it or rolls it back.

The step also fails, before it stops anything, if a service would lose a writable mount that has
data: by another source or target, a renamed volume or project, or a missing line. If that is
intended, add "mounts: change".

# RESTORING FROM A BACKUP

```
# proposal.yml
title: Restore the uploads of the wiki
reason: They were deleted.
steps:
  - {backup: /srv/wiki/uploads, do: restore, repository: /srv/restic, snapshot: 4f2a9c1e, host: web1}
```

The repository must be declared in _fleet.yml_, and is read as its declared account, without a lock.
The path is the one in the snapshot, and is not a pattern. Reviews and boundaries have %XX for its blanks,
backslashes and bytes outside ASCII, and %2F for a slash in a repository's name that follows a slash or a
dot, or ends the name. If a file's name itself has something like %20, write that % as %25.

The files go into a directory that only root can enter: _.opsdeck-data_ at the top of the path's file
system, or else _/var/lib/opsdeck-data_. Exclude both from your backup jobs. A restore may take 12 hours. It
stops when less than a tenth of the file system, or less than 4 GiB of a large one, is free, and its files are then
deleted. If the backup is damaged, the step fails but keeps what it has got, which you can only copy by hand
or discard. The host needs unshare and the mount option nosymfollow, as in Linux 5.10 with util-linux 2.38. All other files are
read-only for restic and borg, and so for a command that fetches their password.

*opsdeck get backups* then lists the data with an ID, which a second proposal names:

```
# proposal.yml
title: Put the uploads back
reason: The restored files are complete.
runbook: saved-data
steps:
  - {backup: /srv/wiki/uploads, do: replace, data: 20261122-070500, accept: origin, host: web1}
```

The step stops what uses the path, sets the present data aside as a whole, renames the restored data into
its place, and starts everything again. A rollback or a revert renames it back. Only *do*: discard deletes
saved data. Missing directories above the path get the owner and mode that they have in the snapshot. If it
does not have them, or if they had an ACL, only their owner can enter them, and the review warns of that.

If an ordinary account can write to the top of the path's file system, as on many media disks, saved data
would not be safe there. It is then kept in _/var/lib/opsdeck-data_, and copied in both directions. That needs
room there, room beside the path for a second copy of the present data, and a file system that keeps owners and modes.

The review names what is stopped: the services that have a file open there, work there or mount it,
the units that depend on these or start them, and the containers that mount it. Name any other under
*stop*, such as a service that opens its files only briefly, or one that has crashed and whose unit
does not name the path. Logins, jobs, users'
services and containers with *--rm* are not stopped: the step fails while one of them has a file open there.
With the find of BusyBox, open files are not seen.

The replacement is refused in these cases:

- The path is or contains a mount point. Restore and replace its entries one by one, or copy the files by
  hand. The same goes for a directory that a rollback needs, such as all of _/etc_.
- The path is or contains the source of a bind mount. Unmount that until the data is replaced.
- The data has to be copied, and a directory above the path is missing. Restore that directory as a whole.
- The path has a symbolic link, or a container's mount would lead through one in the restored data.
- An account other than root has restored it, and does not own the path, or the directory in which it is
  missing. Such data has lost its owners, and the account's group has only the rights of everybody.
  Declare the repository for root, or first make the path with that owner.

It is also refused if it has one of the following risks, unless the step names that, as in "accept: [origin, rights]".
The review then describes each risk, and says where on the host the names of the files are listed. In the
cockpit, the menu entry "replace" accepts the first, and "accept" the first two. A revert accepts the risks of the former data.

*origin*
	All restored data has this risk. Whoever could write to the repository or to a path of the job may have
	forged the snapshot, or led the job to the files of others.

*rights*
	An ordinary account would gain something. It would find the files of others below a directory that it
	can write to, or a file would have it as its new owner, or would be more open than it is now.
	ACLs and shared directories with the sticky bit count too, and so does a directory above the path that is
	missing, or is not known to have the rights that it had.
	Accounts that can become root anyway do not count. Data also has this risk if an account other than root has
	restored it, or if its job was not given just this absolute path or one above it.

*setuid*
	The data has set-ID files, file capabilities or devices, or could not be examined, as on a host without getcap.

# MOVING A PROJECT

{move: wiki, host: web1, to: web2} becomes four compose steps. send and receive copy the project while it runs. leave stops it, and what has
changed is copied again. start runs only if that copy was made while nothing wrote, and each file has its name, owner, mode, size and time.
The old containers are removed once the change is verified. Both hosts need GNU tar, Perl and the mount option nosymfollow. Each copy may take 12 hours.

The project's directory, the files that Compose reads, and its volumes and mounts go to the same paths and names. Owners keep their numbers, but
the directory and those files go to root if an ordinary account could change them there. Images are pulled by their digests, or
copied if no registry offers them without a login. The new host's tags stay as they are. A missing external network is made.

System paths, shares of file servers, and what you list under *media* are not copied. The review refuses if the new host lacks one of them, and if:

- a container differs from its files, or has data outside its mounts. "mounts: change" gives that data up; see WHAT A NEW CONTAINER KEEPS;
- another container can write to the data, or it has a mount point or *media* in it, or a symbolic link in its path. Outside the project's
  directory, a mount of a directory above the data counts too;
- several containers of one service each have a volume without a name;
- the new host has the project already, or uses one of its ports;
- a path on the new host is used by another project, has a mount point, or is in a directory that an ordinary account can change. Anything else there is set aside.

A rollback starts the old containers with the old data, unless the new ones may still run; then the change waits for an operator. What the new ones have written is set aside on their host. A site that another host passes on to the project's old port
may fail without a rollback. A move has no revert.

# RECOVERING A PROJECT

{recover: wiki, host: web1, to: web2} takes a name, a list, or "all" for the projects that last ran, and run nowhere else. It installs restic or borg unless the new host has declared a
repository of that program, fetches a secret for each repository that it has not declared, and restores each project with a backup step.
Repositories on the old host's own disks are left out; *restic* or *borg* names the only one to use. The server then proposes the compose steps that start the projects,
with the same proposer and reason.

For each such repository that SSH reaches, the new host makes a key, which ssh offers after root's own. It deletes the key when a recovery that has read the repository is kept.
If the address has the name or address of an enrolled host, and its SSH port, the backup steps admit and dismiss authorize the key there while the data is restored. They use the last file
that sshd reads for that account alone, usually _~/.ssh/authorized_keys2_, and the line expires after two days. In a file with other keys, it remains as a comment. With restic, the key can read all that the account can, and
change nothing. With borg, it can read that repository and append to it, which includes marking archives as deleted. A ForceCommand in _sshd_config_ replaces these limits. For any other storage, the review shows the public key.
Where ssh would ask about the storage's host key, root learns it; a key that has changed is refused.

The backup is the newest snapshot of each series that has the old host's name, or the only name in the repository. With *snapshot*, it is that one's host, and nothing later.

The host's own Compose and env files count if it has them all, unless the project can write to its whole directory. Otherwise the directory comes from the backup.
If one of those files is a symbolic link, so does its target. Compose then reads them without rights. The second review shows its Compose files with their secrets hidden, and the rights that they give; the start fails if they would give others.
The images are those that the check image-updates last saw, while the registry has them.

Volumes and writable paths in the project's directory are restored. Other paths are restored if the host lacks them. In place, writable ones are too, unless they are
mount points or have a name like _movies_. *media* lists what to leave out. For a mount behind a symbolic link among the restored files, the link's target
is restored and named in the review, unless it is a system path or a home. The same holds for a link on the host, if only root can change it; data behind
any other link is refused. So is a project whose directory is behind a link, if that directory must come from the backup.

A server of PostgreSQL, MariaDB or MySQL starts empty and loads the dump that a drill would choose, unless its saved files are two days newer. A dump in an application's own
data is chosen only if *dump_dirs* has its directory, or *dumps* has it as DIRECTORY/\*. Nor is any chosen among several that are named after neither the project nor a database. For one that is cut off, the next older one is tried. *dumps* lists the paths to load instead, or "none". The second and later of them go into the database that the dump, or else its file, names.
The check backup-coverage has last seen which databases the server had; failing that, the variables of a project with one server name them. A dump that names none goes into the only one, or the one whose name is in its file's name,
or else the one that the server's variables give. A dump of any other single database is loaded only if *dumps* lists it.
The review names the databases that get no dump. The start fails if the load breaks off, or cannot fill a table.

A dump of one database has no roles. Recoveries and drills take them from two places, in this order:

. A dump by *pg_dumpall -g* or *mariadb-dump --system=users*, of less than 1 MB. *dumps* must list it, or its name must have the word globals, roles, users or grants.
  It may be another server's if it is not named after the project, or if the project has two such servers. Then it changes no role that the server has, and
  is loaded only if it has a missing role. If the project has a password for that role, the dump must have the same.
. The project's own login. A role that is still missing is made with that password. opsdeck looks for logins in the containers' variables, and in
  the configuration of Nextcloud, WordPress and MediaWiki in _/var/www/html_. It also reads files such as _\*.ini_ that are mounted alone, or in a directory _/etc/\*_, _conf_ or _config_.

A dump by *mariadb-dump* or *pg_dump --no-owner* does not say whose tables they are. They go to the database's owner, or else to the application's login, if it is the only one
without rights there and no other can write. A login in a container's files hides one in its variables. The recovery names who gets them, and each login that may have lost all its rights.

Until a change starts the project on its old host or takes it down on the new one, the check compose raises an alarm if the old host runs it. That also holds after a move.

# REBOOTS

```
# proposal.yml
title: Upgrade and reboot the web servers
reason: It is patch day.
runbook: restarts
steps:
  - {package: all, do: upgrade, hosts: [web1]}
  - {reboot: if-needed, hosts: [web1]}
```

The review lists the checks that must be ok again before the next host follows. The limit
*keep_quorum* in *opsdeck-policy*(5) refuses the reboot of a cluster member or quorum device
whose vote is needed. If one of the checks fails, the other steps on that host are rolled back
without a second reboot. If they have changed packages, the change waits for an operator
instead, also after a freeze, unless the rollback timer has to end a lock-out. A routine update
is rolled back as it would be without the reboot, unless it has changed a kernel, its modules,
firmware or a boot loader, or the host is a Proxmox node or cannot be reached.

A Proxmox node is not upgraded or rebooted while it backs up, restores, clones or moves a guest.
If such a task begins during the node's earlier steps, the reboot waits up to 55 minutes for it,
and for any vote that the cluster loses meanwhile.
After the boot, the node starts the guests that ran before, also those without onboot. If one
of them stays off, or a service of a confirmed guest does not come back, the change stops and
names it. Guests are not migrated first.

On any host, a reboot waits up to 55 minutes for restic, borg, borgmatic, and the dump and backup programs of
PostgreSQL, MariaDB, MySQL and MongoDB. If one of root's is still running then, the step fails. One of another
account is cut short, since any account can give a program such a name.

A change may reboot the bastion or its node. If the server is stopped while it waits for that
reboot, the next server verifies that host and goes on with the others. The rest becomes a new
proposal instead if two hours have passed, if anything that the approval binds has changed, if
the policy forbids the next wave at that hour, or if a step needs the approver's session for a
secret or a test login. A server that is stopped during any other reboot starts no further wave.

# THE SETTINGS OF A PROXMOX CLUSTER

The first node of a cluster that you enrol watches these files in _/etc/pve_ for all nodes:
_corosync.conf_, _datacenter.cfg_, _jobs.cfg_, _storage.cfg_, _ha/groups.cfg_, _ha/rules.cfg_,
_firewall/_, and hashes of _user.cfg_, _domains.cfg_ and _vzdump.cron_. If you remove that node, another
takes over. With several clusters, *opsdeck host remove* asks you to move these entries of *watch* yourself.

An edit of _corosync.conf_ must raise its config_version. The file is tested before it is written, and
all members must then run with it. A rollback or a revert gives the old settings a new version. These
edits are refused:

- a change of the nodes, votes, transport or encryption;
- the removal of the last working link;
- a token or consensus below a second;
- a change of the quorum device while the cluster needs its vote.

# LIMITS

A proposal has at most 64 steps, 64 rollback steps, 256 entries of *verify*, and 512 KiB
of content. Its new texts and the old texts that its review shows have at most 100,000 lines
together. Files of the ops repo are checked when they are proposed. A YAML file has at most
64 levels and 200,000 values. *opsdeck-step*(5) has the limits of patterns.

A review or a drift shows the changed lines of a file, unless it takes over about 10,000
edits to align the two texts, or they have over 500,000 lines together. Then a note says so, and all
lines from the first change to the last are shown as replaced.

# SEE ALSO

*opsdeck*(1), *opsdeck-fleet*(5), *opsdeck-policy*(5), *opsdeck-step*(5),
*opsdeck-runner*(7)
