opsdeck-check(5)

# NAME

opsdeck-check - check.yml, and the samples that test it

# DESCRIPTION

A check runs commands on a host, reads their output and judges it. It consists of
text files in the ops repo, which *opsdeck check new* creates:

_checks/NAME/check.yml_
	Which commands to run, how to read them, and what counts as a problem.

_checks/NAME/samples.yml_
	Recorded outputs, and the finding that each must give; see SAMPLES.

_runbooks/NAME.md_
	What to do about a problem; see *opsdeck-repo*(5).

A check in the ops repo replaces the shipped one of the same name. An editor with
yaml-language-server completes the keys from _checks/schema.json_, which *opsdeck
check new* also writes.

# EXAMPLE

```
# checks/open-files/check.yml
title: Open files
about: When the kernel has no file handles left, programs fail.
applies: {tags: [linux]}
params:
  files_warn:
    {type: number, unit: percent, default: 80, help: warn from here}
commands:
  handles:                        # 1. run this on the host
    argv: [/usr/bin/cat, /proc/sys/fs/file-nr]
    read: {type: table, columns: [used, free, max]}
facts: |                          # 2. take out what matters
  (.handles.value // [])[0]
  | {share: (try ((.used | num) / (.max | num)) catch null)}
rules:                            # 3. judge it
  - when: .share == null
    state: unknown
    say: '"cannot read how many files are open"'
  - when: .share >= $params.files_warn / 100
    state: warn
    say: '"few file handles left: find the program that keeps them"'
ok: '"enough file handles left"'  # 4. the summary if no rule fired
```

# KEYS

## What it is

*title*, *about*
	What it watches, and why.

*system*, *list*, *source*
	For the catalogue: the product that it watches, its section (1 to 5), and the
	makers' source code or API description, with its version, that the check was compared
	with. With source: none, the summary of each finding says that the check is untested.

*runbook*
	The name of its runbook, if that differs from the check's.

*view*, *columns*, *steps*
	See TABLES.

*roles*
	A list of what the check says about its hosts and problems. A check that replaces a shipped
	one also has the roles of that.

	- *resolver*: its hosts answer DNS queries. Two of them are never changed together,
	  a review warns before the last one goes down, and the check must be ok again after a reboot.
	- *cluster*: it notices when a cluster loses a member. Such problems share a message, and are
	  expected while a node reboots.
	- *voter*: its hosts vote in a cluster. The check has the view quorum, and the metrics
	  own_votes and spare (the votes that the cluster can lose), which the policy's keep_quorum uses.
	  Of two such checks on one host, the one with fewer spare votes counts.
	- *quorum-device*: its hosts give a vote to a cluster of other hosts, so keep_quorum
	  applies before they go down.
	- *system*: its problems are the host's own, so a change of containers is not blamed for them.
	- *independent*: its problems come from age, wear or other people, so no change is blamed.

*builtin*
	True for the check "reachable", which the server judges from the connection.

## Where and when it runs

*applies*
	everywhere, or a map with *tags* and *groups*.

*from*
	bastion runs the commands on the bastion instead of the host.

*every*
	How often it runs, such as 60s or 15m, unless _fleet.yml_ says otherwise. Ask rarely for
	what rarely changes.

*detect*
	How *opsdeck host enrol* finds out that a host needs the check. If one of the
	*paths* exists, it proposes the first tag of *applies*. *units* names the services and
	sockets of the program. If the host has some of them, and none is enabled or running, the
	paths do not count. For *script*, see FINDING PARAMS.

*params*, *commands*, *logs*
	See the sections below.

## How it judges

The worst state wins, and the summary joins the texts.

*facts*
	jq: turns the output of all commands into the value that all other expressions
	get as their input.

*rules*
	A list. If the jq expression *when* is true, the finding has the *state* warn,
	crit, drift or unknown, and the text of the jq expression *say*.

*items*
	jq: a list of {name, state, text}, for checks that judge many things of a kind. A
	state other than ok counts like a rule. With in_summary: true, the item repeats a rule or
	a line of drift: the summary has only that, and a table only the item. Its other
	keys are the values of columns. With enrol: NAME, the cockpit's key E enrols that host.
	With aged: true, which the function *aged* adds, the item fails because time has passed,
	and no change is blamed for it.
	The key hidden, here and in the facts, is reserved for values that opsdeck itself reads.
	In the view updates, hidden.offer is the title of the offer that applies the item.
	In the view backups, hidden.repository says where the item is saved.
	An item is shown on the page of an application if hidden.owners has a shell pattern for
	one of its containers or for its unit, or if hidden.project names its Compose project.

	An item with the state suggestion leaves its finding ok, and is listed in the table
	suggestions. An item can also name the *line* of its baseline that it is about. Then
	warn counts as a suggestion if the reference has that line or does not exist yet, and
	the item is left out if the reference gives a reason for the line. So a weakness that
	a host has always had is a suggestion, and one that appears or returns is an alarm.

*ok*
	jq: the summary if there is no problem.

*metrics*
	A list. Each has a *name*, a jq *value*, and the *unit* bytes, seconds, ratio,
	count or celsius. If the value is an object, each key becomes a metric.

	*full* is the value at which something is full; opsdeck forecasts when that will
	be. A metric in seconds that is named left, certificate or key counts down to an
	expiry, which the briefing lists.

*baseline*
	Compare with a reference; see *opsdeck-repo*(5). With the *type* lines, *from* is
	a jq expression. With the type tree, *from* names a command, and *root* is the
	directory that it reads.

	With lines, *follows* says which of them may follow a change by themselves. It
	maps a shell pattern for "TYPE VERB OBJECT" to a pattern as for announce in
	*opsdeck-proposal*(5), in which {name} is the object without its directory. With a \* in it, it
	takes only lines that had not drifted before the change.

*valid_until*
	jq: the epoch seconds after which the same output must be judged again.

*fail_after*, *recover_after*
	How many bad or good results in a row change the state.

*verify*
	When the check verifies a change: *within* how long it must be ok (30s), and how
	long it *stays* so (10s). By default, a check that has a baseline, or runs less
	often than every 5 minutes, runs only once.

	*after* is a shell pattern for "TYPE VERB OBJECT". If the check is ok when such a step is
	proposed, it verifies that change, even if the proposal does not name it.

# TABLES

The items of a check can be the rows of a table, in the cockpit and for *opsdeck get*.
Such a table has the host, the item's name, the columns, and the item's text.

*view*
	The name of that table. By default it is the check's name, if it has columns.
	quorum, backups and containers are also panes. An item can have a *view* of its own,
	if the check has a column there, or else the view none. It is then in the check's table
	only while it is not ok.

*columns*
	A list of at most 16. Each has a *name*, one line of *help*, and a *unit*: text (the
	default), count, bytes, ratio (1 is 100%), seconds, celsius, time (epoch seconds,
	shown as an age), deadline (epoch seconds, by which the table is sorted) or days.

	Its value is the key of that name in each item: a number, a text, true, false, null,
	or {value: NUMBER, text: TEXT}. With the jq expression *value*, it is about the whole
	host. A table that has only such columns, like fleet, has a row for each host.

	*view* names one or more tables other than the check's. *position* orders the columns
	of all checks; by default it is 10 for the first, 20 for the second, and so on. A
	column that is named like a metric leads to its graph. In CSV and JSON, the text of a
	value that also has a number is in the column NAME_text.

	Items with the same *id* share a row, even if they come from different hosts or
	checks. It has the worst state, and for each column the first value.

*steps*
	What the key p offers for a row: a list of steps as in *opsdeck-proposal*(5), without
	a host, like {container: "{item}", do: restart}. {item}, {time} and {COLUMN} are
	filled in, and a step is offered only if the row has these values. The row of a whole finding stands for its failing items. With guest: "{item}",
	the step goes to the node of the guest whose row has the id guest/VMID, or else to that of
	the host's confirmed guest. {hidden.KEY} is a value under the item's key hidden, and
	hidden.unfit names the verbs that do not fit the item's state, as in "stop reload". A step for the
	ops repo, such as *param*, can have a *title*, whose first word names it in the menu.

# OFFERS

The facts of a check whose view is updates can have *offers*, a list of {name, class, title,
reason, steps, why_not, updates}. The name identifies the offer on its host, and updates is a list
of {what, from, to, class, notes}. The class is security, patch, minor, digest or major. An offer that
is only reported has why_not instead of steps. The steps name no host. They can only update
packages or images, refresh the package lists, and reboot if that is needed.

For each of the first 64 offers, the server keeps one waiting proposal, with the check's runbook.
A host gets at most 100 new ones in a day (UTC).
Its proposer is "(updates)", or "(major updates)" for the class major. It is replaced when the
offer changes or after 30 days, and withdrawn when the offer is gone. A proposal that is approved
stays as it is. After a rejection or a failure, the next proposal comes when the versions change;
see *retry* in *opsdeck-proposal*(5).

The checks updates and image-updates also have the fact *automatic*. Under "security" or "patch:DIR",
it has the part of an offer that an auto rule may install, with that offer's name. A project also has
the lists files and series for its boundary line. An item's hidden value rule names its entry.
On a Proxmox node, "security" has only the key proxmox.

A check can write its offers itself, or pass what it has parsed to one of the next two functions.
Both take an object that has *now* ($now) and *wait_days*.

## plan_packages

Leaves out the major versions of databases, skipped versions, and the suspects of failed updates.
Packages with the same source and installed version are left out together. Its input has:

*updates*
	A list of {what, from, to, source, notes, why_not}. security: true marks a security update,
	and reboots: true one that will ask for a reboot. For a database, *major_numbers* says how
	many numbers its major version has.

*removed*
	The packages {what, from} that the upgrade removes.

*skip*, *available*
	The versions to leave out, and all that apt would install, each as PACKAGE=VERSION.

*failed*, *host*
	$params.opsdeck_failed and $params.opsdeck_host. Suspects wait on the host of the failure
	until one of them is no longer available, and on other hosts for wait_days.

*lists*
	{to, reason, blocks} if the package lists need a refresh. With blocks: true, the upgrade
	waits for it.

*reboot*, *attended*, *why_not*
	The time of the last boot, if the host needs a reboot; why it cannot boot without a person;
	why it gets no proposals at all.

The result has *offers*, *security* (the entry for *automatic*), and the *updates*, each with its
class, why_not, left_out and failure.

## plan_images

Chooses the highest version of each image that can be applied, and makes one offer for each project
and another for its major versions. A tag that leaves out a major version, or that has another form
than the present one, is only reported. So are the updates of a container that is in no project.
The major version of a database is offered, apart from the others, only up to the number under the
image's key loads; beyond says why it goes no further.

Images of one project move together if they have one publisher and version, or one publisher and
the same first words in their names and tags. Those whose tag is in one variable move to the same
tag. An image without an answer from its registry holds the others back.

A digest that its tag no longer has is offered only after the image has been behind that tag for
twice wait_days, while the tag has moved at least twice. An auto rule never gets it. The input has:

*images*
	The lines of *opsdeck-images report*. The key seen of a candidate must be a number; the
	candidate is proposed wait_days after that time.

*skip*, *series*
	Lists like the params image_skip and image_series.

The result has *offers*, *automatic*, *ripe* (the times at which candidates stop waiting), and
*updates*. Each of these has the name of its *offer*, and the *series* that it would leave.
*uncompared* lists the images that cannot be compared with newer ones, each with a state and a
text. *current* counts those that have an answer and no update.

# PARAMS

*params* declares each value that a host can set in _fleet.yml_. If two names differ
only in "warn" and "crit", a host cannot set the first beyond the second.

*type*
	text, number, integer, bool, list, map or any. A host may give one word for a
	list, unless a command runs for *each* of it; read it with the function list.

*help*
	One line that explains it. Error messages quote it.

*unit*
	percent, seconds, minutes, hours, days, bytes, count or celsius. Only the last can
	be negative, and a percentage is at most 100. A number without a unit cannot be
	negative if its default is positive.

*default*
	Its value if the host does not set it.

*required*, *unless*
	If *required* is true, every host that runs the check must set it, or one of the
	params in the list *unless*.

*choices*
	The only values that are allowed.

*pattern*
	An extended regular expression that a host's value must match as a whole, or each
	entry of its list. Such a text has at most 4096 bytes, and *opsdeck-step*(5) has the other
	limits. The *keys* below cannot have one.

*of*
	The type of the entries of a list or map (text).

*keys*
	For entries that are maps: their keys, declared like params. In a list, each entry
	also has a name, and jq sees a plain word as {name: WORD}.

A number with *metric* is drawn as a limit in the graph of that metric.

# FINDING PARAMS

*script* under *detect* names a shell script beside _check.yml_, which the enrolment runs on every
host. If it reports a param, the check fits. The scripts of shipped checks run as root where the
enrolment may use sudo. Those of the ops repo run under the operator's login, unless that is root.
It cannot set a param of a check that has commands on the bastion.
The operator sees each value before it is written. A script may take 30 seconds. It has these
functions; a value with blanks or other unusual characters is left out, with a note:

param NAME VALUE
	Set a param to a text, a whole number, true or false.

item NAME VALUE [KEY=VALUE...]
	Add an entry to a param that is a list.

as_account ACCOUNT SECONDS PROGRAM [ARGUMENT...]
	Run a program as another account. This ends the shell, so call it in a subshell.
	If the check's first command is a script, $command_script has its text, for sh -c.

watch PATH
	Offer a file for *watch*.

note TEXT
	Say why something cannot be watched.

is_trusted FILE
	True if only root and the present account can change the file, or the way to it.

# COMMANDS

*commands* maps names to these keys:

*argv*
	The program with its full path, and its arguments. {port} is replaced by the param
	port. {name}, {address} and {scratch_dir} are known for every host. A { after {, %
	or $ stays as it is. If a whole
	argument is a param that is a list, each entry becomes an argument.

*script*
	A file beside _check.yml_, which _/bin/sh_ runs without sudo. *argv* then holds
	only its arguments. The files of a list are joined. If the first line is #!/usr/bin/perl,
	Perl runs the script.

*from*
	bastion runs this command on the bastion, after the check's commands on the host.

*input*
	A list of what the command gets on its standard input: the reference, and on the bastion
	the output of the named commands. Neither can be trusted, so it cannot be used with
	*sudo*. During an adoption or a verification, a command on the bastion gets no reference.
	It gets no output of a host behind a jump host or a ProxyCommand.

	If the list has peers, the first line is that word and NAME=ADDRESS for each other host that
	runs the check, beginning after this host. The address is "-" for the bastion, and empty for a
	host with *jump*. During a verification the line is empty, since a change reaches one host
	after another.

	The list [major-updates] is only for _opsdeck-drill_, which confirms each update on the host,
	and so may have *sudo*; see REHEARSALS in *opsdeck-fleet*(5).

*sudo*
	If true, it runs as root, and otherwise as opsdeck-check; see THE GATE in
	*opsdeck-runner*(7). The values of its params must then have no blanks, wildcards or quotes.

	If another account controls the program, its settings or a file that it opens, begin
	*argv* with _/usr/local/lib/opsdeck/opsdeck-as_ and that ACCOUNT, or ACCOUNT:GROUP.
	The rest of *argv* then runs as that account, in the directory /. A param that root
	opens or runs, such as a password_file, must name a path that only root can change.

	The command runs only as the enrolment has listed it on the host. To try it before you
	commit the check, run the output of *opsdeck host sudoers HOST --worktree --script* as
	root on one host.

*present*
	Skip the command if this path does not exist. If all commands are skipped, the
	finding is unknown.

*each*
	The name of a param that is a list: run the command once for each entry, at most
	64 times. An entry is a word, {each}, or a map with a name, whose keys are
	{each.KEY}.

*optional*
	If true, the finding is not unknown when only this command fails. It still is if the command
	is not listed, runs out of time, or prints more than *cap* or 50000 lines. Do not use it
	if an account can make the command fail and so remove an alarm.

*in_window*
	If true, the command runs only in the maintenance window of _policy.yml_, and not to review or
	verify a change. At other times it counts as failed, so make it *optional*.

*exits*
	The exit statuses that are valid results: a list, or any. The default is [0], and
	for nagios [0, 1, 2, 3].

*timeout*, *cap*
	The limits for time (10s) and output (256K).

*read*
	How to read the output: a type, or a map with *type* and its options.

# READING OUTPUT

A missing program, an unlisted command, a timeout and output beyond *cap* are errors. So
is empty output, unless the option *empty* is true. These are the types, and the
values that they give:

fields
	{key: value}; a repeated key gives a list. *separator* is ":" (the default),
	another text, or blank. If *blocks* is true, a blank line starts a new record.

table
	A list of rows {column: text}; the last column takes the rest of the line.
	*columns* has their names. If *header* is true, the first line has the names, or
	with *columns* is skipped. *separator* is blank, a text, or columns, which cuts
	where the words of the header begin.

lines
	A list of the lines that are not empty. A NUL byte also ends a line.
	In a line "PATH:JOB" from an account's crontab, arguments are hidden unless they are
	known to be harmless. If *public* names a command, the same holds for those of the
	system's crontabs that this command does not print.

json, json-lines
	The value, or a list of values. If *noise* is true, lines that are not JSON are
	skipped.

yaml
	The value, or a list if there are several documents.

xml
	{name, attrs, text, children}

nagios
	The output of a monitoring plugin: {state, text, long, perf}. Its state counts,
	and its performance data become metrics.

tar
	A list of {path, type, mode, uid, gid, link, size, sha256, text}. A private
	file has secret: true; keep its text out of the facts. If *yaml* is
	true, the .yml files are also read into "value".

watch
	The host's watched files, for a baseline of the type tree: {files, blind}, their
	number, and {path, why} for what cannot be watched. Such a command has no *argv*.

	With *only*, a shell pattern, it reads just the watched paths that match, and adds
	"entries": a list as for tar, also with *yaml*. An entry has no text if the boundary does
	not allow reading it.

http
	For curl -sS -w "\\n%{json}" URL: {code, seconds, ip, type, size, verify, starts,
	expires, redirect, text, body, error}. body is the answer's JSON or null. starts
	and expires are the certificate's.

dig
	The replies of dig or kdig: a list of {status, flags, question, asked, server,
	port, ms, records, authority, error}.

log
	Lines of syslog or journalctl: a list of {at, host, tag, pid, text, times}. at is
	in epoch seconds, taken as UTC if the log does not say.

openmetrics
	A list of {name, labels, value}; with *names*, only these.

sections
	A list of {name, lines}. *start* and *end* are the marks around a heading.

sudoers
	A list of parsed statements, from text or from an archive of sudoers and
	sudoers.d.

exit
	{exit, text}

# LOGS

*logs* names the logs that *opsdeck logs* fetches for a finding. It is one entry or a
list. Each is *journal* _UNIT_..., *container-log* _NAME_ or *log* _PATH_, as for the
tool inspect in *opsdeck-mcp*(7). The host shows a log only if its boundary allows that.

```
# checks/open-files/check.yml, continued
logs:
  - journal {stem}.service
  - log /var/log/open-files.log
```

{item} is the name of the requested item, or else of each item that is not ok. {stem}
is that name up to its last dot, and {COLUMN} is the item's value in that column. One request fetches at most six logs.

# JQ

Use only what both jq 1.6 and 1.7 know. Expressions cannot read the environment,
files or the clock. Regular expressions are slow; words, split and startswith usually
do.

## The input of facts

It is an object with one entry for each command: {status, exit, stderr, value}. The
status is ran, absent (skipped), failed or sudo (not listed on the host). The value is null unless
the command ran, so write (.x.value // []). unfinished: true means that the last line
has no newline, and timed_out: true that the command ran into its time limit.

A command with *each* gives {status, each: [{name, item, status, exit, stderr,
value}]}. With a baseline of lines, .reference lists its entries as {entry, except,
reason}.

## Variables

$params
	The host's params, with their defaults. $params.opsdeck_logins lists the logins
	that opsdeck uses on the host, and $params.opsdeck_hosts the names and addresses of
	all hosts. $params.opsdeck_unchosen has {name, tag, paths, units} for each check that the host
	could have; in a check that uses it, all such paths are appended to the first command,
	and the units to the command named units.
	$params.opsdeck_checkouts has the checkouts in the facts of the check compose-commits.
	$params.opsdeck_wording has the texts of the compose step's refusals, by code.
	$params.opsdeck_retired has {id, at, containers} for the last changes that stopped or removed containers.
	$params.opsdeck_excepted names the items that have an exception without an end, and
	$params.opsdeck_tags the host's tags. Only backup-coverage gets $params.opsdeck_guest, the
	last backup of the host's guest. After a rollback of packages, $params.opsdeck_failed has their
	versions; a check that uses it also gets the host's name in $params.opsdeck_host.

$now
	The time in epoch seconds. A check is judged again only if something that it uses
	has changed. With $now, that is every sweep, unless it has *valid_until*.

$previous
	The facts of the last judgement; null at first.

## Functions

These are added to jq's own:

words, lines, trim
	The words or lines of a text; the text without blanks around it.

num, list
	A number or null; a list, also for null and single values.

field("Key")
	The value of the line "Key: value" in a list of lines.

holds(X), one_of($params.x)
	Whether a list holds X; whether a param, a word or a list, names the input.

map_unless_null(F), join_nonempty(", ")
	Like map and join, but null stays null, and empty texts are left out.

find_errors(ROOTS)
	The errors of a *find*(1) command which mean that it has missed something below the list ROOTS.

epoch, ctime
	The epoch seconds of "2026-11-01T03:00:00Z" or "Sun Nov  1 03:00:00 2026"; else
	null.

percent, bytes_text, age_text, round1, count_text("file"; "files")
	Numbers as text.

ok(T), suggestion(T), warn(T), crit(T), unknown(T)
	{state, text}, for items: {name} + warn("nearly full").

together("fine"), worst
	One {state, text} from a list of them; the worst of a list of states.

first_items(50), worst_items(50)
	Shorten a list of items to the first or the worst of that number, and add an item "more"
	that counts the rest.

remember_gone(NAMES; $previous; $params.opsdeck_excepted), gone_items("crit")
	The first adds "gone" to the facts: the names that the expression NAMES gave for earlier facts,
	but does not give now. The second makes an item "missing NAME" of each. A name is forgotten when
	it returns, or when its item has an exception without an end.

remember_retired($params.opsdeck_retired; RUNNING; $previous; $now)
	Adds "retired" to the facts: a map from each container that a change has stopped or removed to that
	change's id. A container is forgotten once it is in the list RUNNING.

named("gitea")
	An item from a {state, text}; nothing from null.

by_name(.used)
	A metric for each item.

backup_age(NEWEST; LIMIT; $now)
	{state, text, last} for the age of the newest backup.

backup_series($previous; HOURS; $params.opsdeck_excepted), backup_items($now)
	The first turns {name, backups: [{at, size}]} into the facts of a series. The second takes
	facts with a list of these under "series", and judges their ages and sizes.

backup_days
	A list of epoch seconds as the value of a column with the unit days.

timer_result(SERVICE; $now), running_job(SINCE; PERIOD; $now), as_backup_job(JOB; $params)
	{state, text} for a timer and for a job that still runs; its item for the table backups.

keep_failure(SERVICE; FAILURES), known_failures(UNSEEN)
	A timer's item with its failure from before a reboot; the FAILURES of a list of such items.

plan_packages, plan_images
	Turn available versions into offers; see OFFERS.

compare_pages, is_drill
	The first takes {before, after}, two lists of the page records of the check services, and gives {damaged}, a
	text for each damaged service. The second is true for the name of a container that a drill has started.

step_words($params.opsdeck_wording)
	The sentence for a fact of the compose step. Any other text stays as it is.

is_set($params; "disk_warn")
	True if the host sets the param, false if it has its default.

certificate_limit($params; "tls_warn_days"; 1 / 4)
	How many seconds before its end to report a certificate {starts, ends}: the days
	of that param, whose default is limited to a quarter of the certificate's life.

next_time($now; 86400)
	For *valid_until*: the next time in a list, a day away at most.

events, events(100)
	Turns the last ten, or up to 100, of a list of {at, text} into a value for the key hidden of
	the facts. The store keeps the last 500 of each check and host, for the host's page and the
	timeline. An event that is reported again is stored once.

body_object, curl_failure, http_problem("NAME"; VALID)
	For the type http: the JSON answer; why there was none; what is wrong with it.

first_run, last_error, kubectl_list, condition("Ready")
	For kubectl, and other programs that exist under several paths.

# SAMPLES

*opsdeck check run --record* prints a sample, and *opsdeck check test* judges them
all. It also judges each sample twice, and adopts it as a reference, to see that
neither gives a different result.

_samples.yml_ has each sample below its name:

```
# checks/open-files/samples.yml
warn:
  about: a program has kept most of the handles
  origin: written
  now: 2026-11-22T01:00:00Z
  params: {files_warn: 70}
  samples:
    handles: {exit: 0, stdout: "7500 0 10000\\n"}
  expected:
    state: warn
    summary: "few file handles left: find the program that keeps them"
```

*about*, *origin*
	What happened; and made (recorded from the tool) or written (from its
	documentation).

*now*, *params*, *previous*
	The time, the host's params, and the value of $previous.

*samples*
	For each command, its *exit*, *stderr*, and *stdout* or *stdout_base64*. Or its
	*status*: absent, timeout, cut, not-made or unlisted, with a *note* that says why. *truncated*
	is true if the output was cut short. For a command with *each*, that key has
	a list of these, each with a *name*.

*reference*
	A map from paths below _refs/HOST/_ to their content.

*secrets*
	A list of texts that must not appear in the finding.

*expected*
	The finding. It must have state and summary, and may also have condition, items, metrics, diff,
	valid_until and facts.

A long sample can be a file of its own, _samples/NAME.yml_. Its finding may then be in
_expected/NAME.yml_.

# SEE ALSO

*opsdeck*(1), *opsdeck-fleet*(5), *opsdeck-repo*(5), *jq*(1)
