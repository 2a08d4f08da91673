opsdeck-repo(5)

# NAME

opsdeck-repo - the ops repo, with its references, runbooks and notes

# DESCRIPTION

The ops repo is a git repository that lists the hosts, says how they should be, and
records every change. *opsdeck init* creates it. In a repository that you have already,
it commits _fleet.yml_, _policy.yml_ and _AGENTS.md_ if they are missing, and leaves all other
files as they are.

_fleet.yml_
	The hosts; see *opsdeck-fleet*(5).

_policy.yml_
	The rules and limits for changes; see *opsdeck-policy*(5).

_notify.yml_
	Which findings become messages; see *opsdeck-notify*(5).

_exceptions.yml_
	See *opsdeck-silences*(5).

_boundary/_
	What opsdeck may change on each host; see *opsdeck-runner*(7).

_checks/_, _steps/_
	Your own checks and step types; see *opsdeck-check*(5) and *opsdeck-step*(5).

_refs/_, _runbooks/_, _memory/_
	References, runbooks and notes; see below.

_changes/_
	The record of each change, written by the server. Of a text file that the same commit
	writes, it has only the SHA-256.

_.schemas/_
	JSON Schemas for _fleet.yml_, _policy.yml_, _notify.yml_ and
	_exceptions.yml_. *opsdeck init* and *opsdeck repo edit* write them, and
	git ignores them. An editor with yaml-language-server finds one by a first line like
	"# yaml-language-server: $schema=.schemas/fleet.json".

_AGENTS.md_, _CLAUDE.md_
	Tell an agent how to work here.

# ACCEPTING COMMITS

The server works from the accepted commit. Edits in the work tree have no effect.
Commits that the server did not make are incoming until an operator has read all
of their changes and approved them, with *opsdeck proposal review commits* or the cockpit's
Proposals pane. Meanwhile, no change can be approved. *opsdeck repo edit* edits, commits and
accepts in one step.

If _fleet.yml_ or _policy.yml_ has an error, the commit is refused with file, line
and column, and the accepted commit stays in force. The review replaces words that
look like secrets by tokens, except in checks, because these are programs.

The git ref refs/opsdeck/accepted names the accepted commit, and
refs/opsdeck/frozen keeps a freeze. If the store is lost or the ops repo is moved,
the server continues with these. Changes cannot be approved until an operator has
accepted that commit again.

# THE REMOTE

The ops repo can have a remote: the one that its branch follows, or else origin.
opsdeck fetches from it before each commit, and pushes the accepted commit
afterwards, never by force. If both sides have new commits, accepting merges them.
Hooks are not run.

If the remote cannot be reached, opsdeck continues to work. The cockpit and
*opsdeck status* show since when nothing has been pushed.

The systemd unit logs in to the remote with the key *deploy* of _serve.yml_. *opsdeck setup*
makes that key if the repo that it takes over has a remote, or if _serve.yml_ names one that is
missing. The account opsdeck must know the remote's host key. To add a remote later:

```
sudo -u opsdeck git -C /srv/ops.git \\
    remote add origin git@forge.example:ops.git
```

# REFERENCES

A reference says how something should be; any difference is drift. *opsdeck drift
adopt* writes it from the live state to _refs/HOST/CHECK_. The check decides which
of two forms it has. In both, secrets are replaced by tokens.

## Lines

The reference is a file with one entry on each line, in any order:

```
tcp any 22 sshd
tcp any 9100 node_exporter   # note: metrics, firewalled
udp any ephemeral *          # except: the resolver's ports change
```

A # starts a comment; write \\# for a # in an entry. "# except:" makes the line a
shell pattern for entries that may or may not exist.

## Tree

The reference is a directory with the files themselves, and a _MANIFEST_ with the
mode, owner, type and link target of each. For the check "files", _files.watch_ beside
it lists the files that are watched because a change wrote them, or because you adopted
them by name.

An *open* file is there with its text, and tokens for its secrets. Of a *private* file,
there is only one token, and the MANIFEST names the copy that its host keeps. A file is
open if every account on its host can read it, and nothing in it looks like a credential.
You release another file by adopting it: a new one if its own mode lets everybody read it,
and otherwise with *opsdeck drift adopt --path*. Env files and a host's secret_files are
always private.

To let a file differ, add its path to _exceptions.yml_; see *opsdeck-silences*(5).

# RUNBOOKS

_runbooks/NAME.md_ says what to do about a finding of the check NAME. It has a
title and these headings, in this order: What it means, How bad, Look first, Fix,
Verify, Roll back, Stop and wake somebody.

Any other Markdown file there is a runbook too, also in a subdirectory, as in
_runbooks/storage/swap-disk.md_, whose name is storage/swap-disk. So are those in the
directory that *runbooks* in _fleet.yml_ names. Front matter is skipped, and relative links
lead to other runbooks.

Its steps are the list items that begin with [ ], or if there are none, the numbered items.
In the cockpit, you can tick a step, and propose its code block, or a shell block that
belongs to no step. Unless you opened the runbook from a finding, you are asked for the hosts.
A word in CAPITALS or in <angle-brackets> is a placeholder.

Under [ ], each line of the block is one command and runs without a shell, and you can edit
it freely. "systemctl restart UNIT" and "systemctl reload UNIT" become unit steps, there and
in any block that has nothing else.

Any other block, and one with pipes, variables or patterns, runs as a script: as the
command [/bin/bash, -ec, BLOCK]. An agent can propose that too, also with /bin/sh. The proposal must
name the runbook, and the script must be the accepted block, with at most a plain word for
each placeholder. If lines begin with "$ ", only those count, without the prompt. A script
counts as destructive. opsdeck does not know which programs it runs, so it binds none of
them, and does not warn of a lock-out.

# NOTES

A note keeps what you or the agent have learned. It is a file _memory/NAME.md_,
with at most 1,000 characters after its head:

```
# memory/legacy.md
---
hosts: [web1]
checks: [units]
until: 2027-03-18
---
legacy.service fails until the move in March.
```

(The first line above only names the file.) Every key is optional:

*hosts*, *groups*
	Show the note on these hosts, and in reviews that concern them.

*checks*
	Also show it on their findings of these checks. Without hosts and groups, show it
	on those findings of all hosts.

*until*
	The note ends at 00:00 UTC on this date.

A note that names nothing is only listed, by :notes. So is a file without a head, or with
the front matter of another program, and that may have any length. An error in a note is
reported, but the commit is accepted.

Read an agent's proposal of a note with care: once it is approved, agents take the
text as yours.

# SEE ALSO

*opsdeck*(1), *git*(1)
