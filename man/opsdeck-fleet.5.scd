opsdeck-fleet(5)

# NAME

opsdeck-fleet - fleet.yml, the hosts of an ops repo

# DESCRIPTION

_fleet.yml_ lists the hosts and selects their checks. *opsdeck init* creates it,
and *opsdeck host enrol* adds to it.
To change it yourself, run *opsdeck repo edit*; see *opsdeck-repo*(5).

# EXAMPLE

```
# fleet.yml
format: 1
estate: homelab
sweep: {every: 60s, parallel: 32, deadline: 30s}
groups: {web: [web1, web2]}
defaults:
  all: {params: {disk_warn: 80}}
  web: {every: {disk: 5m}}
hosts:
  web1:
    address: 192.0.2.11
    behind: switch-2
    tags: [linux]
    labels: [lab]
    without: [restarts]
    watch: [/etc/nginx, /srv/wiki/compose.yaml]
    secret_files: [/etc/restic/password]
  web2: {address: 192.0.2.12, jump: web1, tags: [linux], usually_off: true}
  myhost:
    transport: local
    tags: [linux]
    scratch_dir: /home/max/scratch
```

# KEYS

*format*
	The format of all files of this ops repo, which is 1. *opsdeck init* and *opsdeck repo upgrade*
	write it. Without it, keys and files from before opsdeck 0.1.0 are accepted too.

*estate*
	A name for all hosts of this ops repo together. Required.

*hosts*
	A map from each host's name to its keys; see KEYS OF A HOST. Required.

*groups*
	A map from a group's name to a list of hosts.

*defaults*
	A map from a group's name, or "all", to settings for its hosts: *params*, *every*,
	*without*, *with*, *watch* and *usually_off*. Those for all come first, then those of the
	groups in the order in which they stand here, and last the host's own. A later value of
	a param or an interval replaces an earlier one, and the lists add up. A param here is
	ignored for hosts that do not have its check.

*runbooks*
	A directory of the ops repo that has runbooks, besides _runbooks_. New ones go there.
	Agents and viewers can read its Markdown files.

*identities*
	The defaults of *read*, *apply* and *personal* for all hosts.

*sweep*
	*every* is the time between two sweeps (default 60s). *deadline* is the default deadline of a
	host (30s).

	*parallel* is the number of hosts that are checked at once (32). A host that has
	not answered the connection after a second does not count. One sshd gets at
	most four logins at once, and fewer after it has dropped one. If it says that
	it is busy (MaxStartups, PerSourcePenalties), opsdeck keeps trying until the
	deadline.

# KEYS OF A HOST

## Reaching it

*address*, *port*
	Its DNS name or IP address, and the port of its sshd (22). The address is
	required unless the transport is local or replay. If you change them, the host's
	trusted key goes along.

*transport*
	auto (the default), libssh2 or openssh; see CONNECTIONS. local is the machine
	that runs the server. replay reads recorded output from the directory that
	*replay* names.

*jump*
	The jump hosts on the way to it; see JUMP HOSTS.

*behind*
	The switch, hypervisor or jump host that it depends on, which may itself be
	behind another. If that is down, opsdeck shows one finding, whose items are
	the hosts behind it that are down too. A name that is not in *hosts* counts
	as down if two or more hosts are behind it and all of them are down. A host
	whose key or login is refused keeps its own finding.

*guest*
	The Proxmox guest that it is, as CLUSTER/VMID/MAC. The step {confirm: guests} writes
	this; see *opsdeck-proposal*(5). Such a host needs no *behind* for its node.

*usually_off*
	If true, it is no problem that the host does not answer: it then counts as excepted.
	While it is on, it is checked like any other, and a refused login is a problem. The
	hosts behind it need this setting too.

*enrolled*
	false for a host that *opsdeck init* has imported. The server leaves it alone, and the
	enrolment removes this key.

*formerly*
	Its earlier names, which *opsdeck host rename* writes. The store's history follows
	them, and a Host line of ssh_config may still use one.

*read*
	The login that asks for checks (opsdeck-read).

*apply*
	The login that applies changes (opsdeck-apply).

*personal*
	The approver's own login there (their user name); see PERMITS in
	*opsdeck-runner*(7).

*sudo*
	lines (the default): the logins may start the gate. all: they may run everything without a
	password, so the host can be watched before it is enrolled. none: opsdeck does not call
	sudo. Checks that need root are then left out, and the finding "reachable"
	names them.

*found*
	The paths of the tools that *opsdeck host enrol* found. With "sudo: none", a check is
	not left out for a tool that the host lacks.

*deadline*
	The time for one sweep of this host, including the login. If a check uses it
	up or floods its output, the remaining checks start again with a new
	deadline. All of them end within four deadlines. It also sets how long the host
	waits before it rolls back a change that is not confirmed; see
	*opsdeck-runner*(7).

	A command is not started while its process from an earlier sweep still hangs,
	for up to a day. This does not cover the scripts of checks, or hosts with
	BusyBox.

## Checking it

*tags*
	A list of names that select its checks. A tag that no check has is refused.

*labels*
	A list of names of your own. They select no checks, but count as tags in
	rules, exceptions, silences and filters. In _policy.yml_ and
	_notify.yml_, a tag is refused unless it is a check's tag or a host's label.

*without*
	A list of checks that do not run here, whatever the tags say. If one of them has commands for root,
	enrol the host again to withdraw those. Its other commands stay allowed.

*with*
	A list of checks that the *defaults* leave out, but this host does not.

*every*
	A map from the names of checks to how often they run here, from 5s to 7d. No check
	runs more often than the sweeps. *opsdeck check show* lists the intervals in force.

*params*
	A map of values for its checks, such as limits and paths. Each check declares
	its params; see *opsdeck-check*(5). An undeclared param, a value of the wrong
	type and a missing required param are refused. If the accepted commit has
	such an error, for example after an upgrade, the server reports it and keeps
	watching.

## Changing it

The file _boundary/HOST_ says what opsdeck may change; see *opsdeck-runner*(7).

*watch*
	A list of files and directories for the check "files" to compare with the reference.
	\* stands for any part of one name. A path need not exist, and must not lead
	through a symbolic link. Directories are watched with all that is in them on the same
	file system, up to 1000 entries. ACLs and file capabilities are not compared. For a directory that not every account may enter,
	the boundary needs a *hash* or *read* line. The first enrolment offers the
	configuration of the programs that it finds, and all _authorized_keys_. If you enrol a host again by its name, it also gets the
	Compose files that it has never watched.

*secret_files*
	A list of the paths of files that are always private; see *opsdeck-repo*(5). Give the
	real paths: one that leads through a symbolic link does not cover the file behind it.

*scratch_dir*
	With transport local: a directory to try changes in. It is watched, and for a server
	under your own account, it is inside the boundary.

After you change the checks of a host, run *opsdeck host enrol* to list their
commands there. A threshold or an interval needs no enrolment.

# BACKUP REPOSITORIES

If a cron job or timer uses restic or borg, the enrolment asks for its repositories, and writes them
into the host's params. With *--yes*, it declares none. It also lists a local repository under
backup_repos, so that a missing disk is noticed within minutes. If you enrol one host again, it asks
for further repositories of each program that is installed.

The enrolment offers what is stated literally in the job, in the scripts that it starts, in the files
that these source, and in borgmatic's files. A variable counts if it gets only one value. A file is
read only if nobody but root can change it, and never for the crontab of another account.

The name of a repository is its path or URL, without credentials, and with \_ for each blank or
special character. If the name is not the exact location, the env_file must have the location.

The env_file is never run. opsdeck takes only literal lines, such as RESTIC_PASSWORD=... or
"export BORG_RSH='ssh -i /root/key'". If several lines set one variable, the last counts. Nothing
is expanded, not even borgmatic's ${NAME} and {credential file PATH}: declare the file that has
the value instead.

Only root and the declared account may be able to change the env_file, the password_file, a local
borg repository, and the directories above them.

# LATE AND SMALL BACKUPS

For vzdump, the schedules of the jobs say when a backup is late. The warning of a small backup stays
when the larger ones are pruned. After an exception, you still hear if the series shrinks further or
returns. A backup whose files restic or borg has not listed in time is a suggestion, and is tried again.
A ZFS dataset may shrink, but one that falls from a megabyte to under 512 KiB is a warning, and crit
if it is empty and not mounted.

# BACKUP TESTS

For borg, a test needs the Python modules of the package borgbackup.
A repository with test_gb is tested once a day, for at most 60 minutes (the param
backup_test_minutes). The host restores three files of the newest backup, up to 16 MB of each, and
then reads the next slice of the data. After a missed day, it goes on where it stopped. If a prune
spoils a test, the test is repeated on the next day. A test stops when it has used a quarter of the
free space in _/var/cache_.

The budget counts all that restic or borg reads, including its cache. The count is taken ten times
a second, so a test can exceed the budget by what it reads in between. Of several processes, the one
that has read most counts. Listing the snapshots is not counted, and neither are the checks restic
and borg.

A test keeps no lock. borg is not started while a job writes, because it would rebuild the index if
it met that job's commit. It sees a local repository through a read-only mount. If the account may
not create a mount namespace, borg is ended if a job begins while it opens the repository.

Other hosts may write to a remote borg repository, so opsdeck first tries its lock. If a job has it,
the repository is "in use". Otherwise opsdeck frees the lock within a fifth of a second, plus the delay
of the network, and reads without it. A job waits a whole second for a lock by default.

# BACKUP COVERAGE

The check backup-coverage has a row for each server of PostgreSQL, MariaDB, MySQL, MongoDB, InfluxDB
and OpenLDAP, and for each volume and writable bind mount of a container, except for system directories
such as _/run_ and _/usr/bin_. These are "not checked": a mount whose name suggests logs or a cache, the
data of a container that has not been seen running, rootless containers, and containers that make
backups themselves.

restic and borg
	This host's newest snapshot of a series counts if it is at most 35 days old. Its files are listed
	once. Each live file that is older than the snapshot is looked up by name, and must have the same
	size if it has not changed since. If some are missing, the row says "partly", counts them and names
	three. With less than half of their size, it says "no". Empty files do not count. Nor do logs and
	caches, which the row names if the snapshot lacks them.

	If the snapshot has most of the files only under another path, the row names that path, and says
	neither "yes" nor "no". Snapshots under other host names are not read.

Dumps
	They count for PostgreSQL and MariaDB or MySQL, also in containers. A dump must be of the whole
	server, or be named after its database. If a host has several such servers, name each dump after
	its container too. It must have the rows of the database's tables, and a hundredth of its size. It
	does not count if its header names another major version of PostgreSQL, or another host of MySQL.
	A dump of "pg_dump -Fc" counts only if the host has a pg_restore that can read it to its end.

	If a server has over 60 databases, or a host over 1500 tables, not all tables are looked up. The
	row is then a suggestion, not a "yes".

The same disk
	A ZFS snapshot is on the same disk. So is a backup on another partition of that disk, but not a
	dump whose directory is backed up elsewhere. A repository on this host is recognised behind the
	aliases of ssh and rclone too. Two virtual disks may be on the same real disk, so the row does not
	say "yes". A backup on another host is a "yes", but opsdeck does not know where that host has its disks.

New data beneath a path that is backed up waits for the next backup without a warning, and a new
database server waits a day for its dump. What cannot be known is a suggestion: a dump that is encrypted
or was piped into a backup, or snapshots under another host name. If a backup cannot be read for a week,
its data becomes unknown.

With *--csv* or *--json*, the field backed_up is yes, partly, same disk or no.
The Backups pane has a row for each problem, and one for each host. If a host has several series or
repositories, its row has the ages of the one that has waited longest, and Enter opens them all. A review
names the backup of the data that a change touches by its path, Compose project, container or database.

# DRILLS

The tag drills turns on the check of that name. In the maintenance window, the host starts the drill of a running
Compose project whose last one is 30 days old. A drill is repeated after 20 hours if it was disturbed, if some data was in
no backup, or if it was stopped and the params have changed since. The step *drill* asks for one at any time. The host
needs systemd, iptables, mkfs.ext4 and loop devices.

The copy of a container has the image, command, variables, health check, security profiles and runtime that the live one
runs with. It has no ports, devices, added rights, labels or restart policy, and no path of the host. A service is left out
if it is privileged, shares the host's processes, or has a socket, a system directory or a device other than a GPU.

Each mount comes from the newest snapshot that has it; see BACKUP COVERAGE. A read-only mount that no backup has is
copied from the live container if it is smaller than 100 MB. Logs, caches and the data of Redis may be missing.
A mount within another is restored apart from it. If the repository's account is not root, all files of a mount get the
owner of its top.

A dump is a file that is named like one, was piped into the backup, or is in a declared directory of dumps. It is at most
35 days old. It belongs to the project whose name is in its path, or whose directory has it. If the server's files are in no
backup either, other dumps are tried, but cannot make the drill fail. That includes each dump in a mount that a container
can write to, since a visitor may have uploaded it, unless the directory is in dump_dirs or the image is named like a database
or backup tool.

SQLite's files are found by the endings .db, .db3, .sqlite
and .sqlite3. Other databases count only as files.

The drill counts up to a million rows of each table on the live server, with the login in its container's variables.
It requests the front page of each port that may speak HTTP, with what a browser would load. It fails if:

- a writable mount with files from before the backup is in no backup, or a tenth of its files or bytes is missing;
- a dump lacks its last line, or is empty while no backup has the files of its database;
- pg_amcheck, CHECK TABLE or SQLite's quick_check finds damage;
- a table that has not changed since the backup is missing, or has less than half of at least ten rows;
- a dump lacks a table of MariaDB or MySQL that is older than it;
- a table is empty in a dump, although ten live rows have IDs that its counter had given out by then;
- most tables that have rows are empty in the copy;
- a container ends, or does not open its ports or become healthy within five minutes; one with neither must run for ten seconds;
- a page is damaged; see WHAT WORKED BEFORE in *opsdeck-proposal*(5).

In the last two cases, the drill starts the copy again with the live data in place of the backup's. If that does not work
either, as for an application that needs the internet, the verdict is "not testable". So it is if a dump has no rows for a table
that has ten now, and no counter shows whether that is right. A table in drill_without is not compared.

## Drills of guests

On a Proxmox node, each running guest is drilled on the same schedule, from its newest backup on the node's storages.
The copy's disks go to the storages of the original's, and need at most half of their free space. It keeps only
settings that give it nothing of the node, and has no network interface. A container's copy has the original's
addresses on its loopback interface.

Each regular file on a container's volumes that has not changed since the backup began must be in the backup with its
size, perhaps in another directory. /tmp, /var/tmp, /var/log and /var/cache do not count. Each service of systemd that
runs in the original must run in the copy for five seconds, at the latest after a second start; the system's own
services and the jobs of timers do not count. A TCP port below 32768 that stays closed is only noted, unless the container has no
systemd. "101:port 8080" in drill_without leaves one out.

A virtual machine's guest agent has ten minutes to answer. File systems that only the original has mounted are noted.

# REHEARSALS

With each run of the check drills, the server names the major updates that it has proposed and that wait, or are queued. The host
rehearses each in the maintenance window, before the monthly drills, and repeats that by their rules. The step *drill* makes a project's
rehearsals due again. A project has at most three in 20 hours, and none if it shares its directory with another.

A rehearsal begins with a drill, whose result stands by itself. If the copy works, the host pulls the new images by their digests, and
creates the containers again on the same data. These keep their own settings, and lose those that came from the old image. A cluster of
PostgreSQL is dumped, loaded and compared as in a real update; see A MAJOR VERSION OF POSTGRESQL in *opsdeck-proposal*(5). If the copy
came from a dump, it lacks the live server's files with settings, so those are not tested.

The rehearsal fails if the load does, if a container does not get as far as the live one or ends within ten seconds, or if a page is damaged.
That is no alarm. It has no result unless the drill has restored the project. A result counts only for the same images and digests.

An update that is approved for the window waits for a rehearsal that is due, for at most half of that window. If a rehearsal fails after the
review, the update does not start, and needs a new review. Other results do not affect an approval.

The host removes the images that it has pulled, unless they have got a tag or a container since. An update that needs such an image
ends the rehearsal first.

# GUESTS

opsdeck matches a host with a Proxmox guest by its MAC address, or by its configured IP address if the
host does not have the check backup-coverage. A confirmed match is suspended while a copy of the guest
with the same MAC address could be the host. It ends if the guest gets another number or MAC address.

The backup of a confirmed guest counts for the host's data, with these exceptions:

- It lacks a container's bind mounts, mount points without backup=1, and network shares.
- If a virtual machine has a new disk or one with backup=0, opsdeck cannot tell which data is left out,
  and says so. The same holds for a container if any job has exclude-path.
- If a container's data has a _.pxarexclude_ above or within it, its row names that file, and the backup
  in PBS does not count for that data.
- If the storage's server is the guest's node or another guest of that node, the row says that the backup
  may be on the same disk. A log does not name its PBS, so one such PBS is enough for that.

# SERVICE PROBES

The check services probes HTTP on the sites, on the programs behind them, on containers, and on common
runtimes with a usual port, such as 80, 3000 or 8000 to 8999. The runtimes are Python, Node.js, Deno,
Bun, Java, Ruby, PHP, Perl and .NET. Any other program that may be a web application gets a suggestion,
and the review warns if an update changes its package or restarts it. Such an update ends as "applied,
not verified", even if the host's other services answer, unless the proposal verifies it with a command.

A port of a container that is not published is probed at the container's own address, as NAME:PORT/inside, if the container is
a Compose service or has a restart policy. The request has the name of the site that leads there, and X-Forwarded-Proto: https.
An unknown port gets one try for each image, and a second after ten minutes if it was silent. It becomes a service with its first
status below 500. Never tried are databases, the usual ports of other protocols, ports from 32768, and containers with devices, privileges or the host's network.

The sites of a proxy in a container are found if it publishes a port or has the host's network. For nginx, they come from the files that
every account in the container can read, with the values of *set*. Caddy is asked on its admin port 2019. For Traefik, they come
from labels, the files of its file provider, and a default rule that you have set; a rule may use only Host, Path and PathPrefix.
A path that looks like that of a webhook, or has a generated word, is left out.

A redirect, and the status 401 or 403, may come from the proxy or its login service. Then the program behind the site decides
whether it works. If that has no probe, the site verifies no change.

The usual servers for FTP, SMTP, IMAP, POP3 and MySQL must send their greeting on their usual ports, also
with TLS. One that stops doing so is an alarm, and fails a change. The host asks from 127.0.0.1, which
MySQL does not block and fail2ban ignores. Most of these servers log a line or two for each such
connection. In a container they would see another address, so there they only have to listen. Other
services get no traffic.

opsdeck does not log in, so neither a greeting nor an open port verifies a change. The review names such
a service if the update restarts it or has a package from its source, and that update ends as "applied,
not verified" too. The review cannot name a service that systemd or inetd starts only while a client is
connected.

# CONNECTIONS

The server keeps one connection open for each host and login. It logs in again
after an hour, and only then notices that a host refuses its key. It uses libssh2,
or one process of the installed ssh (OpenSSH 8.7 or later). The transport auto
takes ssh in these cases:

- ssh_config gives the host a ProxyCommand, CertificateFile, PKCS11Provider,
  IdentityAgent, BindAddress or BindInterface, or a file other than the system's
  turns on GSSAPIAuthentication for it.
- _serve.yml_ names no key, and the host has an IdentityFile or you have several
  default key files.
- A login key, in a file or in the SSH agent, has a certificate or is a FIDO
  key; or it is an RSA key and libssh2 is older than 1.11.
- The host and libssh2 have no algorithm in common.

It never switches after an unknown or changed host key, or a refused login.
libssh2 needs far less CPU time and memory, so name an Ed25519 key in
_serve.yml_ if you have hundreds of hosts.

A Host line of ssh_config applies if it matches the host's name; if none does,
the address is matched. The address, port, login and jump hosts in _fleet.yml_
take precedence. An IdentityFile is offered for every login, in addition to that
login's keys. A change of ssh_config, or of a file that it includes, applies
from the next login on.

Whatever ssh_config says, ssh never prompts, forwards no port, agent or Kerberos
ticket, and trusts only opsdeck's known_hosts. A ProxyCommand runs without a
terminal, and what it connects to is not checked.

If a jump host restarts or ssh is killed, the next command logs in again. A
command that may have started is reported as lost and is never repeated.

# JUMP HOSTS

Jump hosts come from *jump*, or else from ProxyJump. Prefer *jump*: an approval
binds it, and hosts with the same address behind different jump hosts keep
separate host keys.

Its value is [USER@]NAME[:PORT], or a list of up to eight of these, the nearest
first. NAME is an address, or a host of the fleet, whose address, port and read
login are then used. Only the first in the list is reached through its own jump
hosts.

ssh logs in to a jump host once for all hosts behind it. It always uses the read
key, which must be allowed to forward ports there.

# WHAT A HOST NEEDS

A host needs an SSH server, such as OpenSSH or dropbear, and a POSIX _/bin/sh_.
The login shell may be tcsh. To be changed, it also needs _/proc_ and the usual
tools of coreutils or BusyBox. The enrolment names those that are missing.

If a check runs a program in _/usr/bin_ or _/usr/sbin_ and it is
missing there, the one in _/bin_ or _/sbin_ is used. A check that needs a tool
or an option that BusyBox lacks is unknown, and says why.

# SEE ALSO

*opsdeck*(1), *opsdeck-check*(5), *opsdeck-serve*(5), *opsdeck-runner*(7),
*ssh_config*(5)
