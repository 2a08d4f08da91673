opsdeck-proposal(5)

# NAME

opsdeck-proposal - how a change is written, applied and verified

# DESCRIPTION

A proposal is a YAML or JSON document that asks for a change. People send it with
*opsdeck proposal new*, agents with the tool *propose*. Nothing changes until an
operator has reviewed and approved it.

A proposal may touch only the files, services and packages that _fleet.yml_
names for the host. Everybody who may connect to the server can read it, so a
proposal that contains a secret is refused. If a harmless line is refused, add
the word opsdeck-allow to it.

# EXAMPLE

```
# proposal.yml
title: Announce the move on web1
reason: People should know before Friday.
steps:
  - {file: /etc/motd, host: web1, content: "We move on Friday.\\n"}
  - {service: nginx.service, do: reload, host: web1}
verify:
  - {check: services, host: web1, within: 2m, stays: 30s}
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
	Steps to run if the change fails. Files are restored without them.

*runbook*
	The name of a runbook that describes the change.

*expires*
	How long the proposal waits for a decision, from 1m to 7d.

*identity*
	personal runs the change under the approver's login; see PERSONAL LOGIN.

*what_changed*
	Why a proposal that was rejected is right now; see *opsdeck-mcp*(7).

# STEPS

Each step has one of the following keys. Except for a reference, it also has a
*host*, or a list of *hosts*.

*file*
	Write this file. Its data is in *content* or *content_base64*, or
	*from_reference* names a file of the ops repo. *owner*, *group* and *mode* must
	agree with _fleet.yml_. With *absent*: true, remove the file.

	*secret*: true is for a file that is managed as secret. Only its size is then
	shown and committed, and the plan's hash does not help to guess the content.

*reference*
	Write this file of the ops repo, with *content* or *content_base64*; or with
	*remove*: true, remove it. A proposal cannot copy, replace or remove the
	reference of a secret file. An agent cannot replace a file that it may not
	read.

*command*
	Run this list of a program and its arguments, without a shell. It must exit
	with the status *expect* (0) within *timeout* (30s, at most 1h).

*service*
	Control this unit. *do* is restart or reload. It takes a *timeout* too.

*package*
	Upgrade this package; see PACKAGES.

# SHORT PROPOSALS

The server fills in the rest of these. Except for *revert*, each takes *title*,
*reason*, *runbook* and *expires*, and can also be a step of a full proposal. A
file that cannot be taken because of its secrets is skipped, and named in the
reason.

*restore*
	Restore the files that this check compares, on *host* or *hosts*. Each file that
	differed at the last sweep gets the content, owner and mode of the reference.
	Files that the reference does not have are removed. The check verifies the
	change.

	```
	# proposal.yml
	{restore: files, host: myhost}
	```

*adopt*
	Make the host's present state the reference of this check; with *path*, only
	that of one file. The server reads the host when the proposal is made.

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

*revert*
	Revert a committed proposal, or the adoption with this commit id. Only for
	operators.

	```
	# proposal.yml
	{revert: P-1}
	```

	The new proposal restores the old files and references, runs the rollback
	steps of the change, and repeats its service steps. It has no verify entries.
	Its reason names later changes of the same files, and the commands and package
	upgrades, which are not reverted.

	Old files cannot be restored if they held a secret or were larger than
	512 KiB. To restore a file that was removed from a managed folder, name the
	file itself under *managed*.

# VERIFICATION

After the steps, opsdeck logs in again to each changed SSH host, with the read
login and with the login that applied the change. If a login fails, the change is
rolled back over the connection that is still open. If the login still fails
then, the change is held.

If a step reboots the host (reboot, systemctl reboot, shutdown -r), or the host
is shutting down or has a shutdown scheduled, opsdeck waits up to 15 minutes
until it has started again. It does not wait for a reboot that is more than 10
minutes away. A freeze ends the wait.

Then the entries of *verify* run. Each has a *host* or *hosts*, and these keys:

*check*
	This check must be ok. It uses the references and params as the proposal would
	leave them. It cannot verify a proposal that changes its own folder.

*command*
	Or this command must succeed within *timeout*. It runs only once, unless the
	entry has one of the next two keys.

*within*, *stays*
	How soon the entry must be ok, and how long it must then remain ok without a
	break; at most 30m each. It is repeated every two seconds. Each check has
	defaults, which the review shows.

Drift is not ok. To change a setting that a check such as sshd compares with its
reference, add a *reference* step with the whole new reference. The review warns
if that step is missing.

A change that fails is rolled back. After restoring files, opsdeck repeats the
service steps that followed them, unless the proposal has rollback steps for that
host.

# WAVES

A change of several hosts goes to the first host that its steps name, then to the
next two, then four, and so on. A host with a quorum check is always a wave by
itself. Each wave is applied and verified before the next one starts.

A verify entry for a host that is not changed, such as a load balancer, must pass
after every wave. An entry for a changed host must pass after its own wave and
each later one, unless it is a command that runs only once. To test something
that holds only at the end, verify it on the last changed host. If commands ran
on a host that nothing verifies, the review and the commit say so, and the record
has the state applied.

The first failure stops the change and rolls back that wave. Earlier waves stay
changed. The other hosts, and any reference steps, become a new proposal that
needs its own approval. If a wave is interrupted or held, *opsdeck proposal
resolve* deals with that wave only, and the rest is not proposed.

Steps that go back and forth between hosts that do not all get the same steps
(drain a proxy, change a server, enable it again) run in the written order, as a
single wave. The review says so.

# STATES

proposed
	It waits for an operator.

outdated
	Something that the review showed has changed. Review it again.

rejected, withdrawn, expired
	It has ended without a change.

approved, applying, applied, wave-done, verified, failed
	It is running.

committed
	It has succeeded, and is recorded in git.

uncommitted
	It has run, but the commit is missing. Use *opsdeck proposal retry*.

rolled-back
	It has failed, and the hosts are as before.

partial
	Earlier waves were verified, and a later one was not. The record lists the
	result for each host.

interrupted, held
	The server died, or the rollback failed, so the state of a host is not known.
	Look at the host, then use *opsdeck proposal resolve*.

resolved
	An operator has done that.

If a change did not succeed, the subject of its commit begins with "Rolled back",
"Partly rolled back", "Partly applied" or "Resolved".

# PACKAGES

```
# proposal.yml
title: Upgrade nginx on web1
reason: It mends a security hole.
steps:
  - {package: nginx, host: web1}
  - {service: nginx.service, do: restart, host: web1}
verify:
  - {check: services, host: web1}
```

A package step upgrades one installed package with apt, together with the
packages that this requires. apt chooses the version from the host's package
lists, which opsdeck does not refresh. *version* chooses another one, regardless
of the host's pins. The *timeout* is 10m by default, and at least 2m.

The review shows apt's simulation, who holds the dpkg lock, held packages, edited
configuration files, running services that use the packages, and signs that a
reboot will be needed. It refuses an upgrade that would remove or downgrade a
package or change a held one, and a host on which dpkg has not finished. The
proposal becomes outdated if the simulation, the list of edited files or the
availability of the old versions changes.

apt waits up to 60 seconds for the lock. Questions get their default answers, and
edited configuration files are kept. A package may restart its own services;
opsdeck restarts only what a service step names, and never reboots. The record
lists the installed versions, the kept files, the services that stopped or still
need a restart, and whether a reboot is needed.

A rollback installs the old version of the named package. Other packages go back
only if that version requires it, and new ones stay installed. To restart a
service afterwards, add a rollback step. If the package lists no longer have the
old version, the review warns you, and a failed change is held.

The sudoers lines let the apply login install any version of the named packages
and their dependencies that the host's archives offer. They let the read login
search the memory maps (not the memory) of all processes. With sudo's log_input,
apt can install only its own choice of version, and a rollback fails.

# PERSONAL LOGIN

With *identity*: personal, the steps and the rollback run under the approver's
own login instead of the apply login. Use this for commands that no sudoers line
of opsdeck covers.

The approval must be typed, and the text ends with "as myself". Only then does
the client lend your SSH agent to the server. The server logs in to each host
first; if that fails, the proposal keeps waiting. When the change ends, the
server closes these logins and gives up the SSH agent. The commit names the logins
in the trailer Identity.

The login is your user name, or *personal* in _fleet.yml_. Unless it is root,
sudo must let it run the commands without a password. Keys that are restricted
with ssh-add -h cannot be used. Where the installed ssh makes the connection, it
also offers any IdentityFile that the server's ssh_config names for the host.

Files and services must still be named in _fleet.yml_, and the read login still
reads files and verifies. Afterwards the apply login must work too, if it did at
the approval.

After a restart the server no longer has your SSH agent, so a change that then
fails its verification is held. *opsdeck proposal resolve* restores files with
the apply login, and runs no command of the plan.

# SEE ALSO

*opsdeck*(1), *opsdeck-fleet*(5), *opsdeck-policy*(5)
