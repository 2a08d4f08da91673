opsdeck(1)

# NAME

opsdeck - terminal cockpit for an operator and their agent

# SYNOPSIS

*opsdeck* [_OPTION_...]++
*opsdeck* _COMMAND_ [_ARGUMENT_...] [_OPTION_...]

# DESCRIPTION

opsdeck checks hosts over SSH and compares them with the ops repo, a git
repository that lists the hosts and says how they should be. An agent or a person
proposes a change, and an operator reads and approves it. opsdeck applies exactly
that plan, once, verifies the result, and commits it with the operator's reason.

Without a command, opsdeck opens the cockpit on the ops repo of the current
directory. To try it on invented hosts, run *opsdeck demo*.

A single server holds the SSH keys, the store and the ops repo. A client starts it
if none is running. Such a server exits ten minutes after the last client has left,
but never during a change. *opsdeck setup* makes it permanent.

This page is the reference. To learn opsdeck, read the tutorial; see SEE ALSO.

# COMMANDS

@COMMANDS@

# OPTIONS

Every command takes these:

@OPTIONS@

# THE COCKPIT

The home screen has panes for the fleet, drift, quorum, backups, containers and
proposals. A red frame or title means that a pane has a critical row. The last line shows
the keys for the selected row, and ? lists all keys and views.

Hosts
	They are listed worst first, then newest first. A row shows the host's worst
	problem, and names the other checks that fail. A row also names the waiting
	proposal that would fix it.

Tables
	z turns a pane into a table, and :tree, :guests, :units, :certs, :updates and :sudo are
	tables too. Checks declare their columns; see *opsdeck-check*(5). A narrow screen
	drops columns from the right, and empty ones are hidden. A long status takes the place
	of the empty cells before it, and of a column of words that few rows have. The lower
	edge of the frame explains strips such as DAYS and 24H.

	Updates has a row for each update, Backups for each thing that is worth keeping, and
	Quorum for each cluster and member. *opsdeck get* prints the same rows. With *--json*
	or *--csv*, it prints a row for each host and item, with all declared columns.

Suggestions
	:suggestions lists what could be made safer, and the title of Fleet counts them. They
	raise no alarm. To keep one, add an exception with m, or add "# except: REASON" to
	its line in the check's reference; see *opsdeck-repo*(5).

Graphs
	f shows a figure over six hours to two years, with its limits, its forecast, and the
	changes that were applied to the host.

The timeline
	u lists changes of state, proposals, commits and the events of hosts by their local
	time, with a line where you last looked. Events are logins, package upgrades, boots, new
	images of containers, and the commits of watched checkouts. h limits the list to a host, a
	finding or a file. Who changed a file outside opsdeck is not known. A new image or a
	package upgrade is marked "not by opsdeck" if no proposal can have run on that host, or
	on its node, in the 24 hours before. Without the mark, it may be either.

	Its filter searches all of git and the store, also times, whole reasons and the files of
	commits: "/03:" or "/sudoers.d/backup". Words may come in any order, and a phrase goes
	in double quotes. A dot stands for itself. With any other special character, the words
	are one regular expression.

	The filter also takes days, in local time: today, yesterday, tuesday, last tuesday,
	2026-11-24, Nov 24, or the month 2026-11. A weekday is the latest of that name, and "last"
	leaves out today. Two days include those between them. "since" and "before" take a day, or
	a time like 2026-11-24T03:10:00Z. To search for such a word itself, put it in double quotes.

	The list has the newest 1,000 entries that match, and its lower edge says how to get the
	next. Commits stay for good. Changes of state stay for 180 days, and at most 200,000 of
	them; proposals for a year; events until their check has reported 500 newer ones for that
	host. Of one commit, a megabyte of file names is searched.

The header
	It shows the age of the oldest finding, and counts the changes since your previous
	visit, up to 1,000; u shows them and resets the count. After three sweep intervals
	without a result, it says NO DATA SINCE and counts no host as ok.

	The estate has the state of its worst finding. It is at best unknown while the ops
	repo has an error or the systemd unit is stopped.

Drift
	The same drift on several hosts is one row, and Enter lists the hosts below the
	diff. p and o act on all hosts of the selected row, or on the marked rows that are
	shown. Until the next sweep, the row then reads "adopted, checking" or "applied,
	checking".

Reviews
	A review begins with what the change does, the findings that it is for, its risks,
	how it is checked, and what happens if that fails. The risks come worst first: a
	lock-out, root's rights, your own login, the votes that the cluster can lose, and
	the backups of the data that it touches. "Already" names what else has failed on the hosts. Unchanged lines are folded, and
	steps that read the same on several hosts appear once; + unfolds, and w adds the
	details. You can approve only the unified form, after each of its lines has been on
	the screen. e edits the proposal into a new one, which replaces it.

Runbooks
	x ticks a step. When you next approve a change with that runbook on one of the same
	hosts, or adopt their drift, the commit gets a Runbook-step trailer for each tick.
	Until then, ticks last only as long as the cockpit runs.

	p proposes the commands of a step. Edit them first, to fill in placeholders and to
	correct the paths of programs, which opsdeck guesses. If a placeholder is left, you
	must confirm a second time. Policy and sudoers apply as to any proposal.

Commits
	A commit has a trailer for each host and file that it changed, so that
	"git log --grep" finds it too. w adds the trailers and the record of the change. The patch of a commit needs a
	running server. It has at most 100 lines around each
	change, and ends after about 500 KiB. Secrets are replaced. Files that are not
	opsdeck's own, and those of a check other than _check.yml_ and Markdown, are only
	named.

Sites
	With *--sites*, hosts are called SITE/HOST, and the header has the age of each site's last
	sweep. After three of its intervals, it says NO DATA FROM and counts none of its hosts as ok.
	It names a stopped server at once, and says NOT UP TO DATE while the database is out of reach.
	A key that needs more than findings and their history runs
	"ssh -t DESTINATION opsdeck --open PAGE"; see *opsdeck-cockpit*(5).

	PAGE is home, host/HOST, proposal/ID, or TYPE/HOST/CHECK with an optional /ITEM, where TYPE
	is finding, diff, graph, raw or runbook. Other characters than letters, digits and ".\_-" are
	written as in a URL, such as %2F. Going back from that page quits.

Read-only
	The shell, the editor and your own commands work only for operators. With
	*--read-only* they are refused, and so is saving; use that option for wall displays
	and forced commands. Such a cockpit starts no server, but connects whenever one is
	running.

# KEYS

Each line has the default keys, the name of the action for _keys.yml_, and what it
does. A key can have different actions on different pages.

@KEYS@

Some keys need more explanation:

*:*
	Open a view, host or check by name. Tab completes, and Up recalls earlier lines. A
	filter may follow the name, as in ":fleet /-t web".

*/*
	The pattern is an extended regular expression that ignores case; Esc removes it. A
	leading ! selects the other rows, "-f LETTERS" matches these letters in this order,
	and "-t NAME" selects a tag or group. A host also matches by its findings and their
	items, each read as "HOST NAME STATE TEXT" without the state ok: "/disk warn".
	A pattern has at most 200 bytes, and the other limits in *opsdeck-step*(5).

*<* *>*
	A menu names and explains the columns. A pane keeps its order until it is small again.

*p*
	On a drift, it proposes to restore it. Otherwise a menu has the steps that the row's
	check names, for all marked rows, and the check's limits for this host.

*l*
	For ten minutes, the page asks the host again every five seconds.

*m* *X*
	On the row of a host, m silences all its problems, or adds an exception for the worst.

*s*
	If your ssh_config gives the host's name an address, ssh_config is used. Otherwise
	the address, port, jump hosts and personal login come from _fleet.yml_. A local
	host gets $SHELL. The server does not record this.

*e*
	Edit a reference, a runbook, a note, _fleet.yml_ or _policy.yml_. What you save
	becomes a proposal, so you need no clone of the ops repo. If it is refused, the
	copy is kept and e opens it again.

*y*
	Your terminal must accept OSC 52. A tmux or screen on the same machine needs no
	setting; a tmux on the other side of ssh needs "set-clipboard on".

*Z*
	The pause also ends when you use a key that needs an operator.

*ctrl-s*
	It writes a new file in the current directory. Control characters are spelt out. In
	CSV, a cell that a spreadsheet would run as a formula gets a leading apostrophe.

*ctrl-g*
	Regular sweeps continue. To stop a change that is being applied, press F.

# IMPORTING HOSTS

*opsdeck init* can take hosts from ssh or from Ansible. It can then be run without
DIR, in an empty directory. If the source cannot be read, no repo is created.

From ssh
	The names come from the Host lines, also of included files. Names with wildcards
	and hosts with the login git are skipped. Address, port and login come from ssh -G,
	so they are what ssh itself would use. The login becomes the host's read and apply
	login. Jump hosts are added at the enrolment.

From Ansible
	opsdeck runs ansible-inventory --list. It takes only the names, ansible_host,
	ansible_port, ansible_user, and the groups, which become labels. The older names such as
	ansible_ssh_host count too, and so do remote_user and remote_port in _ansible.cfg_. Hosts that Ansible
	does not reach by SSH are skipped. If Ansible fails because of a vault, opsdeck
	leaves out group_vars and host_vars, and says so.

	Scripts and plugins of the inventory run only with *--run*. Ansible also reads
	_ansible.cfg_ from the current directory; opsdeck prevents this if other users can
	write to the directory.

# ENROLMENT

Run *opsdeck host enrol* after all commits are accepted. A host need not be in
_fleet.yml_ yet. You can interrupt the command and run it again. If a host fails,
the exit status is 1.

. It logs in with your own ssh, and writes the address, port, login and jump hosts
  that ssh -G prints to _fleet.yml_. For a name that ssh does not know, it follows
  _fleet.yml_. The host key must be one that opsdeck trusts already, or else one in
  your known_hosts. If there is neither, the key is shown; *--yes* does not accept
  it. Only *opsdeck proposal review key:HOST* replaces a key.
. It finds the checks that fit, and their params. A tag is not added if you have to
  fill in a param first, or if you have removed it from that host. A tag other than
  linux also requires that at least half of its checks fit; the others go to
  *without*.
. It shows the changes to _fleet.yml_, including your uncommitted ones, and each
  different boundary and list of root's commands once. After each screen, answer a to print the rest, or q
  to decline.
. It installs the gate, the runner and the sudoers file, with one call of sudo on each host. A
  root login needs no sudoers file. If a host refuses your password, you are asked for a password for that
  host alone. Enrol a host by itself if it must not see the password of the others.
. It commits _fleet.yml_ and the boundaries with your git, has the server accept that commit, and offers
  to adopt the live state for the checks that have no reference yet. It never adopts
  drift.

## Accounts

If the server has SSH keys of its own, as after *opsdeck setup*, the enrolment creates
the accounts opsdeck-read and opsdeck-apply with these keys, which can only start the gate.
If you log in as root, and the host has no sudo or sshd admits no other account, root gets
the keys instead, with the same restriction. With *--no-sudo*, your login gets the read key;
to use sudo later, enrol the host by name without that option.

The server then logs in with each key, and tests that it gets no shell. Once that login works,
its earlier lines are removed from all other accounts. The nodes of a Proxmox cluster share root's
file: its lines are restricted when each node that needs them has the gate, and removed with the
last such node. The report says what is pending.

If one of the two accounts had a shell, its processes and jobs are ended, and a home with files
of its own is moved to _/home/NAME.old-XXXXXX_. An account that had a shell also gets a new user ID.

Jump hosts are enrolled too. The read key can connect through one only to the hosts behind it, so a
new host there needs an enrolment. Root's key never forwards: such a jump host gets the
account opsdeck-jump. A ProxyCommand and choices of algorithms are copied to
_/etc/opsdeck/ssh_config_.

## The boundary

A new host gets a boundary that lets opsdeck read its sudoers files, upgrade its
packages, and restart or reload the services that were found. Later enrolments install
the file as you have edited it; see *opsdeck-runner*(7).

## The sudoers file

_/etc/sudoers.d/zz-opsdeck_ is compared with what *opsdeck host sudoers* prints, and
is never adopted. It sets Defaults only for accounts whose names begin with
"opsdeck-". An edited file is drift. If sudo refuses the read login, the host is unreachable,
and the server waits before it tries again, as after a refused key.

After a change of a host's commands or an upgrade of opsdeck, the host has the row "enrolment
out of date". In the cockpit, E on that row enrols its hosts again, and :enrol lists what
each host lacks.

# SITES

Several bastions can share a PostgreSQL database. *opsdeck site add* prepares it; to run that
command on another machine than the database's, give *--database*.

*opsdeck site join* takes the connection settings of libpq, and adds channel_binding=require. So
the database must use TLS, and prove that it knows the password. If it cannot, as behind some
proxies, add "sslmode=verify-full sslrootcert=/etc/opsdeck/db.crt" with a copy of its certificate,
or inside a VPN "channel_binding=disable".

The check *sites* raises an alarm when another site has not swept for three of its intervals, or
when the database is out of reach for as long. If a site loses its store or goes back to a backup,
its published history stays, and the timeline shows the gap. *opsdeck status --sites* also takes
the name of a site.

Sites that you add together can read each other. To let home read lab but not the reverse, add lab
alone, and run "INSERT INTO opsdeck.access VALUES ('opsdeck_home', 'lab')".

The view metrics has a row only for the hours in which a value changed, so let Grafana fill the
other hours with the previous value. opsdeck never deletes history from the database. To do so,
run "DELETE FROM opsdeck.point WHERE hour < ...".

# UPGRADES

After an upgrade, hosts with older scripts are still watched. A check whose commands have changed
may be unknown there until you enrol them. If the enrolment changes a watched _authorized_keys_, a
silence of that host's check *files* ends, as with any new drift.

If the format of the store has changed, the server copies _store.db_ to a name like _store.db.v19_,
and then converts the store. If the disk is full or the server is killed, the store stays as it was,
and the next start tries again. A restored backup is converted in the same way.

# COMMITS

If you approve a change, you are the author and committer of its commit, with the name
and address from your git configuration. If your reason is or contains the proposer's
text, the trailer Reason-by names the proposer. If an update went on without a version
that had failed, Approved-as-part-of names the proposal that you approved.

If commit.gpgsign is set, your own git signs the commit, and may ask for a passphrase
or a touch of your security key. If it does not sign, the change waits for its commit
until *opsdeck proposal retry*. Programs that are named only in the ops repo's own git
configuration are not run.

# METRICS

Values are kept for each minute of 6 hours, each hour of 14 days, and each day of two
years. A forecast is the median slope of the last 14 days (Theil-Sen), with its 90%
interval.

To spare the disk, regular sweeps store the output of a check that stays ok only once an
hour. Its summary, items and metrics are always current. A sweep that you ask for stores
all output.

For Prometheus, opsdeck_estate_state sums up the estate. A file, such as
_/var/lib/prometheus/node-exporter/opsdeck.prom_, is replaced by a rename, and
everybody can read it.

# JSON

With *--json*, a command prints one JSON value. New versions may add keys but never
remove them. Times are in RFC 3339 format in UTC, or null. Characters that are not
plainly printable are written as \\uXXXX. Below, [ ] is a list of objects and { } is an
object.

*status*
	estate, state, repo, branch, accepted, incoming, incoming_rewritten, edits,
	on_demand, no_channel, agent_seen, agent_separated, error, channel_error,
	frozen, auto_stopped, unpushed, remote_error, counts (by state), not_checked,
	proposals_waiting, swept, hosts [name, address, transport, state, checked, at,
	since, error, behind, outage], findings

*status HOST*
	findings [host, check, state, condition, summary, at, since, every_seconds,
	added, removed, fingerprint, silenced, items [name, state,
	text], metrics [name, unit, value]]

*diff*
	findings, each also with facts and diff {added, removed, lines [kind, old,
	new, text]}. With HOST and CHECK, only that finding.

*briefing*
	text

*logs*
	parts [name, command, lines, omitted, problem]

*history*
	transitions [at, host, check, from, to, summary, cause]

*metrics*
	metrics [host, check, name, unit, seen, points [at, last, low, high], full_in
	{seconds, soonest, latest}]

*sweep*
	hosts, findings (a count by state), seconds; with --changes also transitions

*proposal list*
	proposals [id, title, state, status, proposer, hosts, runbook, plan, created, expires,
	moved, note, commit], others (the ids of waiting commits and host keys)

*proposal show*
	the keys of one proposal, reason, decided_by, decision_reason, steps, review

*proposal review*
	id, title, state, status, plan, review_hash, review [kind, old, new,
	text, state, live, foldable], verdict {action, rule, reason, confirm, outside}, reason,
	runbook, hosts, expires_ms, projects

*drift restore*, and the other *proposal* commands
	id, plan, state, status, commit, note

*drift adopt*
	review_hash, review, files; after a decision: commit, left

*silence list*
	silences [id, kind, file, hosts, tags, checks, items, by, reason, from, until]

*silence*, *except*, *silence end*
	count and until, if a silence starts; ids, unless it is an exception; commit, if
	exceptions.yml changes

*host enrol*
	accepted, hosts [host, enrolled, error, notes, findings (a count by state)].
	The review goes to standard error.

*proposal review key:HOST*
	review, waits, host, address, port, fingerprint, algorithm, line, known (known, unknown,
	changed or revoked), and jump if the key is that of a jump host

*host rights*
	host, summary, sections [title, lines]

*repo validate*
	ok, problems, hosts, checks

*proposal review commits*
	review_hash, review, tip, accepted, branch, files, waits, edits

*proposal approve commits*
	accepted

*policy explain*
	id, state, status, action, rule, reason, explain

*policy auto list*
	rules [name, state]

*check list*
	checks [name, hosts, title]

*check new*
	files

*check test, lint*
	ok, lines

*check run*
	samples [check, command, item, status, exit, stdout, stderr, truncated, at,
	duration_ms, note], finding; with --explain also sent [command, item, sent],
	params, explained

*server info*
	version, program, data, repo, state, socket, config, system, user, role,
	server {version, protocol, pid, on_demand, accepted, clients, seq, hosts,
	checks, workers, and its paths}. If no server is running, server is null and
	why has the cause.

*server audit*
	rows [seq, at_ms, who, uid, role, request, subject, allowed, detail, hash]

*server audit verify*
	rows, commits, head

*server notify explain*
	state, notes, cases [state, says, current, notify, channels, rule, effect]

*doctor*
	tests [name, state, text, fix]. The state is ok, note or failed.

# EXIT STATUS

*0*
	Success.

*1*
	Failure.

*2*
	An error in the command line or in a file. The message names file, line and column.

*3*
	Refused by role, by policy, or by *--read-only*.

*4*
	Not found.

*5*
	Conflict: something has changed in the meantime, such as an outdated proposal, a
	stale parent commit, or a broken audit chain.

*6*
	Busy, unreachable, or timed out. A retry may help.

*7*
	A limit on size or count was exceeded.

*8*
	*opsdeck sweep --fail-on* has found a problem.

# ENVIRONMENT

*OPSDECK_REPO*
	The ops repo, if *--repo* is not given and the current directory is not in one.

*OPSDECK_STATE*
	The state directory. By default it is in _$XDG_STATE_HOME/opsdeck_, or else in
	_~/.local/state/opsdeck_.

*OPSDECK_DATADIR*
	The directory with the shipped checks, runbooks and themes. The default is the
	installed directory, or the source tree if the program runs from there.

*OPSDECK_LINGER*
	How long a server that a client starts keeps running after its last client has left.

*SSH_AUTH_SOCK*
	Your SSH agent; see SSH KEYS in *opsdeck-serve*(5).

*VISUAL*, *EDITOR*, *SHELL*
	The programs for the keys e and s.

*NO_COLOR*
	If set, opsdeck uses no colours. In a locale without UTF-8, it uses only ASCII.

# FILES

The ops repo
	See *opsdeck-repo*(5).

_/etc/opsdeck/serve.yml_, _STATE/serve.yml_
	The settings of the server; see *opsdeck-serve*(5).

_/etc/opsdeck/sudoers_
	A copy of _/etc/sudoers.d/opsdeck_, which *opsdeck setup* writes. The check *sudoers*
	compares that file with the copy, not with a reference in git.

_STATE_
	The state directory. It has the store (_store.db_, _store.lock_, _store.seq_, and
	_readers.db_, the copy that other users read), _sock_, _plans/_, _ssh-sockets/_,
	_known_hosts_, and _estate.key_, the key of the tokens that replace secrets.
	The empty file _store.failing_ exists while the store takes no writes.

_STATE/serve.log_
	The server's log. If it is larger than 1 MiB when a server starts, it is renamed to
	_serve.log.1_.

_~/.ssh/config_, _/etc/opsdeck/ssh_config_
	The ssh_config of a server that runs on demand, and that of the systemd unit.

_/etc/opsdeck/pg_service.conf_, _/var/lib/opsdeck-site_, _/run/opsdeck-site/status.json_
	On a site: how its publisher connects, the mirror, and what the check *sites* reads.

_~/.config/opsdeck/_
	Your keys and theme; see *opsdeck-cockpit*(5).

_$XDG_STATE_HOME/opsdeck/\*.visit_
	When you last used the cockpit on a store.

# SEE ALSO

*opsdeck-check*(5), *opsdeck-cockpit*(5), *opsdeck-fleet*(5), *opsdeck-notify*(5),
*opsdeck-policy*(5), *opsdeck-proposal*(5), *opsdeck-repo*(5), *opsdeck-serve*(5),
*opsdeck-silences*(5), *opsdeck-step*(5), *opsdeck-mcp*(7), *opsdeck-runner*(7),
*opsdeck-security*(7), *git*(1), *ssh*(1), *sudoers*(5)

The tutorial, the guide, the glossary and the security model are in the directory _docs_ of the source,
which the package installs in _/usr/share/doc/opsdeck_.
