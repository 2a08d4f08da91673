opsdeck-mcp(7)

# NAME

opsdeck-mcp - what an agent can see and do

# DESCRIPTION

*opsdeck agent mcp* serves an agent by the Model Context Protocol (revisions
2026-07-28, 2025-11-25 and 2025-06-18), on standard input and output. Its *--help*
prints the lines that register it with a client, on the bastion or behind an SSH
key with a forced command.

It always connects as an agent, so it cannot approve or decide anything, even if an
operator started it. It opens the store and the socket only when a tool needs them.

An agent that also has a shell under an operator's account can still approve: give
it an account of its own. The cockpit shows AGENT NOT SEPARATED once an agent has
connected, proposed or been asked under an operator's account. The warning ends
when the agent proposes under a login that _serve.yml_ lists only under *agents*. If
that login differs from the agent's name, or the agent gave none, restart the
server as well.

# TOOLS

*briefing*, *findings*, *metrics*
	The state of the estate. If many hosts share a finding, *findings* shows three of
	them until the agent names the check. It also lists the suggestions for hardening.

*finding*
	One finding with its diff, history and earlier proposals, what can be proposed,
	and who would decide.

*view*
	Any table of the cockpit, such as apps, updates or timeline. With a *name*, the page of the
	application that has this name or site. With *fresh*, the sites are probed first. The view
	snapshots lists the restic and borg repositories of a host, or the snapshots of the one
	that *name* gives, but no files. On the timeline, *filter* searches the whole past, and takes
	days such as "tuesday"; see *opsdeck*(1).

*logs*
	The logs behind a finding, as far as *inspect* would show them.

*inspect*
	Look at hosts as they are now; see INSPECTING.

*question*
	Ask the operator for what cannot be inspected; see QUESTIONS.

*read*, *grep*
	The accepted references, runbooks, notes, _check.yml_ files, _AGENTS.md_, _CLAUDE.md_,
	_README.md_ and opsdeck's settings in the ops repo. Secrets are replaced, and the
	references of private files are only tokens. *grep* takes a literal text.

*checks*, *commits*
	The checks, where they run, and their params; the commits with their reasons. *match*
	searches all of them by words and days.

*boundary*
	The steps that need no permit on a host, and the policy's verdict on each.

*propose*
	Send a proposal; see *opsdeck-proposal*(5). With *try*, show the review and the
	verdict, but store nothing. A proposal that could not be reviewed is refused at once. So
	is one that the policy forbids, with the steps that it allows. One that only has to wait,
	as for the end of a freeze or for a host, is accepted.

*proposals*, *withdraw*
	List proposals, or withdraw one. With *wait*, *proposals* waits up to 45 seconds
	for the outcome.

An answer has at most 8 KiB. Its last line says how to get the rest. A list that leaves out older
entries says so too.

# INSPECTING

*inspect* takes hosts or groups (at most 100 hosts), a topic, and for most topics a name.
Hosts with equal answers share them. *match* keeps the lines with a text, after secrets
have been replaced. The *inspect* lines of a host's boundary say what is allowed; see
*opsdeck-runner*(7). The audit log has the first 20 calls of a minute, and counts the rest.
Nothing else is stored. Lines with a named secret are left out.

*file* _PATH_
	The text of an open file, up to 256 KiB. Links are followed to the real path, which
	then counts. The files in _/proc_ and _/sys_ are never shown.

*variable* _PATH_
	The names of the variables in a file of NAME=VALUE lines, if they are in capitals and
	have a value.

*directory* _PATH_
	Its entries, with modes, owners, sizes and times.

*size* _PATH_
	The free space and inodes of its file system, the largest directories and files below it,
	removed files that a process still has open, and other file systems that are mounted below
	it. Counting stops after 30 seconds.

*log* _PATH_, *journal* _UNIT_, *container-log* _NAME_
	The last 60 lines, or the last 60 that match among the last 256 KiB and at most 2000
	entries of a journal or container. A log's name must end in .log, or it must be in a
	directory log or logs. The unit "kernel" has the kernel's messages. To merge the
	journals of up to 20 units, separate their names with spaces, or use \* in a name.
	_NAME_.failed is the log of a container that a rollback has replaced.

*unit* [_UNIT_]
	The states of the services, timers and sockets, except systemd's own unless they have
	failed; or the state and files of one.

*container* [_NAME_]
	All containers; or the image, privileges, ports, mounts and variables of one, without
	their values.

*process*, *socket*
	Load, memory and processes, without their arguments; the sockets that listen.

*account* [_USER_], *package* [_NAME_]
	Accounts and groups; installed packages, or the versions of one.

# QUESTIONS

A question waits among the proposals, and you review it like one. It changes nothing,
needs no reason from you, and ends as "answered" without a commit. It asks for one of
these:

*command*
	You see the command and approve it. It then runs for at most 30 seconds, under an
	account without groups, home or a way to become root. It can read what every account
	can, write to _/tmp_, and use the network. The host needs util-linux, and its boundary the topic
	command. The policy and a freeze do not apply. On the machine of a server that runs
	under your own account, there is no such account before *opsdeck setup*.

*file*
	The text of a private file that the server may read. Env files, *secret_files* and
	files with a named secret are never shown.

*output*
	What the commands of a proposal have printed. Until then, only operators can read it.
	The same holds for your own step types, and for a package step that fails, in a job
	that writes a new or private file.

You then read the answer, with the secrets that were recognised replaced, and release or
reject it. Viewers can read what you release. The agent hears it from *proposals*.

One login can have five questions waiting, and ask 30 in an hour.

# WHO IS SPEAKING

The first | or > of a line says who wrote the rest:

```
drift web1 sudoers since 12-18T01:00, seen 12-18T01:06
+ | backup ALL=(ALL) NOPASSWD: /usr/bin/rsync
P-1 rejected by max > keep the line; adopt it instead
```

Text after | comes from a host, a reference or an agent, and is only data. Text
after > comes from an operator, or from an accepted note or runbook. Only opsdeck
writes before the mark. Invisible characters are spelt out, and so is the < of tags
that agents' programs use.

In a pipe, the commands that show the estate, its proposals and the audit log use
the same marks. Error messages and reviews do not.

# REJECTIONS

A proposal concerns a finding that is not ok if it verifies that check, changes its
reference, or changes a file, unit or package that the finding reports.

After you reject a proposal, an agent that sends the same steps, or others for the
same finding, gets your reason instead. It can then explain in *what_changed* why
the proposal is right now, and the review shows both. Operators see earlier
rejections too, but need no *what_changed*.

A rejection ends when a proposal with those steps, or for that finding, is
committed. Rejections are kept in the store. To keep the reason in git as a note on
the hosts and findings, reject with *--note*, or press Ctrl-N in the dialog.

# LIMITS

An agent can have one open proposal for each finding; a newer one withdraws the
older. It can have ten that concern no finding. Agents that share a login share
these limits, whatever names they give.

A message may have 1 MiB; a longer one gets an error.
The waiting proposals of one login may take up 8 MiB. A withdrawn one counts for up
to an hour after it was made.

The cockpit lists stuck changes first, then operators' proposals, then those for
findings that are crit or unreachable and not silenced. If an agent has three or
more others, they share one row.

# SEE ALSO

*opsdeck*(1), *opsdeck-proposal*(5), *opsdeck-serve*(5)
