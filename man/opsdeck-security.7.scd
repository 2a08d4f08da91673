opsdeck-security(7)

# NAME

opsdeck-security - the details and limits of the security model

# DESCRIPTION

This page continues the security model, _security.md_ in opsdeck's documents. It says by
topic where the protection ends.

# APPROVALS

An approval is bound to:

- the plan, by its SHA-256, and the order of its waves;
- every line of the review, also the folded ones and the details, except what it says of
  current findings, backups and the size of data;
- the content, mode, owner and ACL of every file that the plan changes;
- the same for every program that a command runs, unless it is in _/bin_, _/sbin_,
  _/usr/bin_ or _/usr/sbin_;
- apt's simulation of every package step, and whether a unit is already in the state that
  its step asks for;
- the digest of every image that is pulled, the containers of a Compose project and those
  that depend on them, and when its files were last changed;
- the boundary of every host, the types of the steps, and the version of opsdeck;
- the host key and address of every host, and of the jump hosts that _fleet.yml_ names;
- the policy, sudoers references, runbook and other files of the ops repo that the plan
  depends on.

opsdeck refuses a file whose path contains symbolic links, even if somebody puts one there
while the file is written. If FUSE has *user_allow_other*, false owners can deceive the test
under WHAT ROOT OBEYS in *opsdeck-runner*(7).

An approval is not bound to:

- a file in a closed directory that the boundary does not name, and that no change has
  written. The review says NOT SHOWN AND NOT BOUND;
- files that a compose file pulls in, and those of a new project in a closed directory.
  opsdeck also does not test who can change the files that a project mounts, or the other
  files that a validator such as *nginx -t* reads;
- whether the archive still has the old packages that a rollback needs;
- what the steps under *rollback* find on the host, or the digest of an image that they
  pull. A proposer can make a change fail, so read them as steps that will run;
- what a step finds or pulls if the plan has changed the same object before, and has been on
  another host in between;
- the files that a program is given, reads or starts, which includes all programs of a
  script from a runbook;
- the content of a program that not every account can read. Its size and time of change are
  bound instead. In a closed directory, the review says NOT BOUND;
- the value that a secret takes from a file;
- the age of the newest backup. Use the limit *fresh_backup* for that.

If a version of a package fails in a maintenance window, the server reviews the rest of each
update again. It applies that only if:

- it has only versions that you have approved, is a single step, and needs no permit;
- it can be rolled back, if the whole update could be;
- the boundary, the host key and the files of the ops repo are unchanged;
- there is no freeze, and nothing in that window was cancelled.

## Permits

Your client compares a job with the review before it leaves a permit; see
*opsdeck-runner*(7). A server that was taken over can still deceive you:

- It can lie in the first lines of the review, about the host's present state, and about the
  old text of a file that the review does not fold.
- It can hide any part of a removed line behind a token, because the host cannot check what
  text a token stands for.
- It can leave out steps that it showed, or the timer that protects against a lock-out.
- It can run the rollback steps although nothing has failed.

## Several proposals together

Each proposal gets its own approval, bound to its whole review. Your client shortens the
reviews of routine updates, and shows all others in full. A shortened review has every
version, removal and warning, and names an image by its tag. An update that would change an
image's repository, or that has any unusual param, is shown in full.

A hostile host can try to get your sudo password by inventing an update that needs a permit.
So the prompt for the password names all hosts that can get it. Press Enter there to be
asked for each host instead. A password that you type for one host, or after a refusal, is
offered to other hosts only if you agree. In the cockpit, a separate process runs ssh and
sudo and keeps the password; what they print stays plain text.

## Auto rules

A rule for updates trusts whoever publishes the packages or images. A hostile host can lie
about its own updates and health, and can stop its rule by failing an update. The host also
supplies the names of files and images for the rule's boundary line. The review shows these
names, and they cannot contain a wildcard or a blank.

## The audit log

If a viewer or an agent repeats a request more than 20 times in a minute, one row counts the
rest. The rows are chained by hashes, and opsdeck's commits record the head of the chain.
*opsdeck server audit verify* compares the two. Rows are deleted after two years, except for
the newest 10,000; that command fails if a younger row is missing.

# KEYS

Neither key can alter a review, or what the command of a check tells the server.

## The read key

Secrets are hidden on the bastion, so a thief who uses the key directly sees them. The key
gets:

- the output of the commands of the host's checks;
- the files that every account can read, and those of the boundary's *read* lines;
- what the *inspect* lines open;
- a keyed hash of a file, if every account can see that file, a *hash* or *may* line names
  it, or a change has written it;
- the state of any unit, package, image, container or guest, and whether an account is
  locked;
- the files into which a named secret was written;
- what a known registry tells the host about an image. An agent can learn that too, by
  proposing.

## The apply key

Besides the changes that the *may* lines allow, it can:

- undo such a job for a day, even if its line is removed;
- list the names of the files in a backup, where a line allows restoring them;
- see the end of the log of a service that its own job breaks, if an *inspect* line opens
  that log;
- with *inspect command*, run programs as the unprivileged *opsdeck-exec*, despite *never*
  lines, and delay the server's own such programs. A thief who also has an account on the
  host can forge their output with a set-user-ID file of *opsdeck-exec*, if *ptrace_scope*
  is 0.

## Logins

- On a jump host, the read key can also connect to the hosts behind it, and create Unix
  sockets as its login. With dropbear, it can listen on ports.
- On a host that is "not confined", a thief has all rights of the login, and can falsify
  findings and what a review says about the host. By leaving a set-group-ID file, the thief
  can keep the login's groups after the enrolment. Without a gate, and with *--no-sudo*, the
  checks have the login's rights too.
- If the server uses a login that has a shell, and the host's sudo lets it choose variables
  (*setenv*, *env_keep*), the gate's sudoers lines are as good as root.
- An account owns all files that have its number. So opsdeck's accounts get numbers from 700
  to 779 and just below 65534, away from the 999 of many containers. If you use these
  numbers, create opsdeck's accounts beforehand, with the shell _/bin/false_.

# BOUNDARY LINES

A *may* line is as good as root if it:

- names a file that root runs or obeys;
- installs packages or chooses images;
- controls the engine of containers, Compose projects, or containers by another object than
  \*;
- adds or removes accounts, or changes groups;
- makes links or changes modes;
- handles secrets, or replaces or discards restored data;
- has *copy=* or *secrets=*.

## Restarts

A line that allows a restart also allows a start, and lets the apply key keep the service
down.

A restart does whatever the unit or container is set up to do. If another account can change
that, it gets the service's rights at the next restart or boot. The apply key can choose
when that happens.

A container follows the links in the paths of its mounts, so the host tests these paths
before each start; see THE BOUNDARY in *opsdeck-runner*(7). The test does not see:

- containers that are privileged or have the engine's socket, which are root already;
- a link that was left by a container that no longer exists;
- a directory that others can reach by a second mount, such as a network share;
- who can write to the mounted data, or to a program in it.

The enrolment offers no line for a unit whose commands name a container engine. An offered
line can still restart any container indirectly: through a script, a unit that requires the
restarted one, or an upgrade of the engine. opsdeck does not look for units that run files
which another account can write.

## Paths

A line names a path, not a file. An account that can write to a directory can move any file
in it, even one of root, to a path that a line names. With the offered boundary, that path
is the account's own _authorized_keys_. The read key can then read the file. Agents and
viewers can read it only if it consists of public keys and comments.

A \* also matches slashes. So the read key can find out the names of links anywhere in a
home directory, and of the directories that lead to them.

Somebody who has both an account and the read key can swap a watched directory for a link
while it is listed. That reveals the mode, owner and link target of a path that they guess.
They can also list any closed directory that the account can rename.

A command that runs as root follows the links in its params, so do not give it a path that
another account can redirect.

With BusyBox, the runner needs *getfacl* and *setfacl* to see and keep a file's ACL. Without
them, it assumes that the file has none.

## Package updates

The offered line allows upgrades, their new dependencies and the restarts that they need,
but no removal.

- The read key, or an agent, can make a queued upgrade outdated, because the host remembers
  only the last 100 offers that were reviewed. It can make apt ask its own sources whether
  the files of an upgrade or an install exist, and fetch their lists into a directory of opsdeck's.
- The apply key can omit *except=*, and for a day undo its own upgrade, which brings the old
  versions back.
- A hostile host can write the title and the reason of its own updates, but not add steps.
  It can spread one host's skip of a version to the others, and fail its update on purpose,
  which holds those versions back on the others for ten days.

That line allows no downgrade: *package revert* needs a permit, and a line for it is as good as root. After a later
update, the apply key cannot undo an older job of its own from the kept files.

## Image updates

With a *may compose patch* line, the apply key can update an image to any higher patch
version that its publisher has released. The host does not know the minimum age or the
skipped versions, so it cannot enforce them. The key can also undo the update, which sets
the newer data aside.

An update sets the image's tag for the whole host. So another project with that tag gets the
new image when its containers are next created.

In a git checkout, git runs as the checkout's owner, with only the settings that say how data is stored and how the remote is
reached. So no hook, filter or monitor runs, but the owner's ssh command and credential helper do. Git is not run if an
ordinary account can change the repository, or a container that is not as good as root anyway. Whoever can push to the remote chooses
what is proposed, and no auto rule covers that. Before the approval, such a commit can read no file outside the checkout, and no secret of an
untracked env file; numbers of up to five digits, addresses and relative paths count as none, unless their names speak of a password.

To find updates, a process without rights asks the registries, with the login in root's
_.docker/config.json_. That login goes only to the registry's own host, on any port, or to
the login server of Docker Hub or GitLab.com. If Docker treats a registry as insecure, any
other address or port that it refers to still needs a valid certificate.

To find out what a new container would lose, root reads the first bytes of the files that
the old container has written, and the configuration of proxies. It does so in a chroot to
that container. A process without rights compares the container's settings with its files.
Only the names of settings, paths and containers leave the host.

Root follows no link and opens no device when it copies or restores the data of a Compose
project. Only root can read or change the copies, but so can a container that runs as root
and mounts a directory above them.

# AGENTS

An agent gets at most a quarter of the server's time, which includes the reviews of its
proposals. Its sweeps, checks, inspections and reviews may also keep the hosts busy for 15
minutes an hour, however many hosts each one reaches. After that, the server refuses its
requests, but only for up to five minutes at a time. So slow requests can exceed that share.
A proposal that is costly to check delays all other work of the server, even a freeze. If
alarms start the agent, a hostile host can start it, at most *per_day* times a day.

## Inspections

The *inspect* lines that the enrolment offers show:

- what every account there can see, except private files and the arguments of processes;
- names and sizes in closed directories too, outside _/root_ and _/home_, and the names of
  the variables in env files there;
- the journals of the kernel and of all units except those of logins and cron, the error
  logs of nginx and Apache, and the logs of all containers.

A *log* pattern opens every plain file that it matches and that is named like a log, except
env files, *secret_files* and watched private files. Whoever can write to a directory can
move a file to such a name, or move a closed directory to a place that a pattern opens.

A *never* line hides contents. It does not hide:

- names, sizes and states, or a container's image and ports;
- copies under another path, such as in syslog, or through hard links and bind mounts;
- what git or the store already has;
- what a question, a check's script or a tool such as *sshd -T* prints of those contents.

The check *jobs* shows the name of each job's program, even if a *never* line names the
crontab or unit. It shows no other part of the command line. A word after a variable's value
or an *echo* could be the rest of an unquoted password, so it is shown only if it is a path
or the name of an installed program.

The command of a question runs as you approved it, and can send what every account can read
over the network before you see its answer. So read it as you would read a proposal. The
agent also learns the exit status of a proposal's commands, and how many lines they print.

# THE OPS REPO

Anybody who can write to a git repository can add hooks, which then run as the next person
who pushes. So under the systemd unit, only the server's account can write to it. Pushing
and fetching run as that account, through sudoers lines or SSH keys that allow nothing else.
Nobody can push to the ref that records the accepted commit.

Read incoming commits as you would read a proposal. A check or a step type is a program that
runs on your hosts. Agents' programs obey files such as _AGENTS.md_, and some run what
_.mcp.json_, _.claude/_ or hooks name without asking. *opsdeck proposal review commits* puts
a warning on the files of this kind that it knows.

# SITES

A site publishes its hosts with their addresses, its findings with their items, their
history, hourly metrics, and the titles and states of proposals. It publishes no samples,
diffs, plans or reasons. But as in a message, the summary of a drift can quote a few changed
lines, with tokens for secrets. Whoever may read a bastion's store, agents included, may
also read its mirror of the other sites.

The server never reads the database or the mirror. The publisher has an account of its own,
with no role. It refuses invalid names, and keeps the mirror under 1 GiB, so that no other
site can fill the disk without limit.

A site that you read can still be a nuisance until you remove it. It can fill the mirror,
which raises the alarm of the check *sites*, or crowd the timeline. For a check that your
own bastion does not have, it can choose the title and the pane. Any login of the database
can see the names of all sites, and how many rows there are. If the login of a site was
stolen, remove the site and add it under a new name: a session that was being opened can
outlive the removal.

On the screen of all sites, a key can only open a page in one site's cockpit, which shows
that site's own data. The destination comes from your _config.yml_, and the page's name is
encoded, and checked again at the site. A false row can still lead you to the wrong page, so
read the review. *opsdeck --sites* has no server to ask for your role: give a forced command
*--read-only*, which starts no *ssh*.

A site's login can read the sites that it was granted, and publish anything as its own site,
but cannot write another site's rows or delete transitions. The publisher's account also
reads its bastion's store. Whoever has the database, or an unverified line to it, can read
all sites and falsify their screen and the check *sites*, but cannot cause a change.

# HOSTS

## Hostile text

The output of hosts is read in a separate process that cannot open files or sockets, or
start programs. Control characters and invisible characters are spelt out, as in *<U+202E>*,
so they cannot redraw your terminal or hide a line.

An agent might take a host's text for an instruction. So each line that it reads shows who
wrote it; see *opsdeck-mcp*(7). This is only advice to the agent.

## Ordinary accounts

Any account can:

- forge lines in plain syslog files, and failures of sudo and su in the journal;
- flood a log to hide older lines, or make a check unknown;
- give its program a name that *ports* expects;
- cover its own directories with FUSE mounts;
- run at(1) jobs and user services, which are not watched;
- hide or invent timers under its own name, because they are read under its account. From
  cron's log, the check *jobs* takes only root's lines;
- make an SSH key that *accounts* takes for another, because that check compares only the
  end of a key. *files* compares the whole key.

The enrolment searches a host as root, before you have agreed to anything. It contacts the
remote of a git checkout under the account of the checkout's owner. Any account can add to
the results, with a crontab or a checkout of its own, so the results are only proposed.

The API key of Syncthing or Plex is sent to a local port only if root or the service listens
there. Another account can still get the key if the service stops between that test and the
request. The read-only credentials of other checks go to whoever listens on the port.

*ssh-failures* and *sudo-failures* read files in _/var/log_ as root. On Ubuntu, the account
*syslog* can put a link there. Somebody who has both that account and the read key can read
the last 2000 lines of any file.

## Service probes

Each minute, a host names its services, and the bastion sends each a fixed request, at the
host's address only. So a hostile host can choose the port, site name and path of a GET
request to any machine that shares that address, as behind port forwarding.

On the host, an unprivileged script finds the targets. For a proxy in a container, root only
enters the container, and a process without rights reads the configuration. That can name
sites and paths, but no target: a probe goes to the proxy, or to the address that Docker has
given a container. The read key can turn probes off, or repeat the try of a container's
port, only for its own run. Every account on the host can read the lists of sockets,
containers and sites. Site names and proxied paths go into git, unless a *never* line bars
their file or container.

Any account can make a change fail by stopping a service of its own. That includes a
security update, which then waits for you on all hosts. A hostile proxy host can make a
change fail too, if its reference has an upstream on the changed host. Such an upstream can
enter the reference with any change of that proxy.

Around a change, the host also requests what each front page loads from its own origin, and
a sitemap. The read key can ask for that at any time. So whoever can put an image on such a
page can have the host send a GET request to that site, which sees it come from the host
itself.

## Pi-hole and Tailscale

A Pi-hole chooses up to 250 names for which the bastion asks the other Pi-holes. It cannot
choose which servers are asked.

A *dns* step reads and writes _pihole.toml_ as the account *pihole*, so that account can
falsify the step's review. With a *may dns* line, the apply key can redirect the names that
the line matches, so the enrolment offers no such line.

A host with the check *tailscale* learns the names and addresses of the other hosts with
that check. The read key can make the host ping a node of its tailnet.

# PROXMOX

A host can claim the MAC address of any guest. That adds warnings to reviews, and can keep
opsdeck from offering the match with the true host. The lying host does not get credit for
the guest's backups, and cannot end a confirmed match.

opsdeck believes the nodes. Root on any node can suspend a match, and offer a guest for a
host that has none, so read the node's name in the review. If that node knows a cluster's CA
certificate, it can also invent backups of that cluster's guests.

opsdeck learns of a backup from vzdump's log. Guest numbers are reused, so a backup counts
only if the node's tasks show that the guest has stayed the same since, or if opsdeck knew
the guest before the backup.

The rules that protect the bastion and a needed quorum device recognise guest and reboot
steps, and plain commands such as *pct stop 100*. They do not look into scripts, so they
guard against mistakes, not attacks. They need the check *proxmox-guests* on the node, and
*qnetd* on the device's host. If that host lies about which guest it is, a node's reboot can
be refused. The rule that going back to a snapshot needs its own approval recognises guest
steps, *pct*, *qm* and *pvesh*, but not *zfs rollback*.

A node removes an expired snapshot only if the guest's number and the snapshot's name, time
and description match a record in _/etc/pve/priv_. Only root on a node can write there. A
freeze does not stop the expiry.

With a boundary line for *guest rollback*, a stolen apply key can destroy a guest's newer
data. With one for *guest backup*, it can fill a storage, or make so many backups that a
job's *keep-last* removes the older ones.

With a line for *guest restore*, it can put a guest back to any backup under its number; the newer
data stays as unused disks. It can also bring back a removed guest, with the hook script and
bind mounts in its backup. With that line or one for *guest copy*, it can fill a storage.

opsdeck destroys a guest only if the same step or drill has made it. Its description must have
the random token of a record in _/etc/pve/priv_. A restore that was cut off has no description
yet, and must have the ID that Proxmox gave it when the restore began, or the same time of change.

A drill runs the programs in a backup, in a copy without network, bind mounts, devices and hook script. A
privileged container, or one whose map of IDs includes the node's root, needs an approved step each time.
Only counts and the names of guests, services and mount points leave the node.

A Proxmox user who may back up a guest can hold up the upgrades and reboots of its node.

# BACKUPS

Checks, tests and restores open a repository with the rights of the declared account alone.
restic or borg then runs the commands that the env file sets for fetching the password and
for connecting. opsdeck refuses a declared file, a path in such a command, or a local borg
repository that another account can change. It does not look into the programs at those
paths.

To offer repositories, the enrolment reads the scripts and settings of jobs as root, but
only those that no other account can change. It runs none of them, and only locations,
accounts and the paths of files leave the host.

Whoever can write to a repository can:

- forge backups, if it has no password. If a password is declared, a borg repository without
  a key is refused;
- forge restic's snapshots despite a password, if they also control a file that is backed
  up;
- replace it with an older copy, or with another repository that has the same password.
  opsdeck does not notice that;
- make restic use much memory, or quote the first character of a file, as they can with the
  backup job itself.

Each declared account keeps verdicts, the sizes of snapshots and restic's cache in a private
directory _/var/tmp/opsdeck-cache.\*_. You may delete it at any time.

The account of a dump directory runs unpackers, *tar -t* and *pg_restore* on the files, and
reports only names, sizes, times and verdicts. It opens nothing that another account can
change, unless the declared account is *nobody*.

## The daily test

The test of a repository restores only the contents of files, into a file without a name. So
a repository cannot choose a path, link, owner or mode. Neither contents nor names leave the
host, but the name of a file is in the host's process list while it is restored.

The host keeps the budget and the time of the last test, so the read key cannot start more
than one test a day. The declared account can forge the results of its own repositories.

restic's cache is in a detached mount, so a forged repository ID cannot make restic write
outside it. Without a mount namespace, as for sftp under an ordinary account, restic gets no
cache.

## Coverage

For the check *backup-coverage*, root lists the names, sizes and times of the files in
databases, volumes and bind mounts. It compares them with the list of a snapshot, which the
declared account prints. That account is not told where the data is. Whoever can write to a
repository or a dump directory can make data seem to be backed up.

Root opens the path of the data one name at a time. It follows no link that another account
could have made, or that lies in a container's data. Of that data, it reads only
PostgreSQL's list of databases, under the user ID of that file's owner.

The check reports the names of databases and their tables, of three files that the backup of
a volume lacks, of a _.pxarexclude_, and of a directory in a snapshot that seems to be a
copy of the data. The names of other files stay on the host.

## Drills

No key chooses what a drill restores or runs, or its limits. The read key lets a drill begin that is due, even outside
the maintenance window. The apply key can ask for one only with a permit, or a line of the boundary.

For a rehearsal, the read key names the new digests. The host accepts only those that it has found by itself, as major versions
in the repositories of the project's running images. That includes versions that you have skipped, or that are too new to be proposed.
Such an image runs with the copy's data and the project's secrets before anybody has approved it, but only in the copy.

The copy runs the live image with data from the backup, so whoever can forge a backup may get code to run in it, with the
project's secrets. Its network has no address of the host, and firewall rules drop what is sent there. The drill ends if
they are removed. Its mounts are on a file system of their own, without devices and set-ID programs, and none is
reached through a link. It keeps the live container's seccomp, AppArmor and SELinux options, and its runtime.

A drill reports counts, the names of services, mounts and dumps, and the status, type and size of each front page and of what
it loads. The names of databases and tables, and the titles and paths of pages, are only in its log, which stays on the host.

## Restores

A restore runs in namespaces where only its new directory is writable. No link in that
directory is followed, and names with *..* are left out. So a forged snapshot cannot write
elsewhere, not even to a FIFO. This does not confine a restic or borg that an attacker has
taken over. Afterwards only root can reach the files, and no line of a boundary opens them.

The read key, or an agent by proposing, can learn whether a snapshot has a path, and the
size of that path in the snapshot and on the host.

With the offered line, the apply key can restore at will. That reads from the repository,
and can fill a file system until only a tenth of it, or 4 GiB, is free. The free space is
checked five times a second, so a small, fast file system can be full for a moment.

Whoever can write to a repository chooses the contents, owners, modes and links of the data
that you put in place. The review names the owners. It counts links that can lead out of the
data, files that everybody can write to, and files with ACLs. With the ls of BusyBox, it
cannot see ACLs.

If the declared account is an ordinary one, it can keep the restored files open, and change
them after the review. So such data may replace only what that account owns.

RESTORING FROM A BACKUP in *opsdeck-proposal*(5) lists the risks that a step must accept.
The approval binds the directories above the path. A file that was deleted returns with the
rights that it had.

A *never* line for a path inside a directory does not keep that directory from being
replaced as a whole.

An account that can read the path can make the step fail by keeping a file open, or by
mounting it in a namespace of its own. Such a mount also keeps the data from being
discarded.

## Tricked jobs

restic 0.14 opens files by their whole path, so whoever can write to a directory can swap it
for a link while the job runs. The snapshot can then contain:

- files of the same user ID from elsewhere on the host. For most containers, these are
  root's files;
- the extended attributes of any file;
- the contents of other accounts' files, by way of restic's test for unchanged files.

borg 1.2 can be misled through its cache of unchanged files, and takes a reused inode number
for a hard link.

# SECRETS

Where passwords are common, every value is hidden unless it is known to be harmless:

A Compose file
	Hidden are the values of variables and labels, also behind aliases; any other *NAME=value*
	or *${NAME:-default}*, also in comments; the arguments of commands and health checks; the
	options of drivers; all but the first word in each line of an inline file; and a comment
	behind a hidden value, or one like "\# was x". Readable are booleans, ports, sizes,
	versions, paths, time zones, addresses, plain URLs, *${NAME}*, a word under a name like
	*DB_HOST* or *DB_USER*, images, programs and options.

_/etc/default_, _/etc/environment_ and the like, units, and private crontabs
	The values of variables, and arguments, are hidden. Readable are the same harmless values,
	programs, options, GRUB's settings, and in a crontab the schedule and common verbs such as
	*backup*.

A log line that speaks of a password, and the next lines if it announces one
	Any word that could be the password is hidden. Times, addresses, paths, user names, and the
	usual words of such messages are readable.

A review shows the values that its proposer wrote, and so does the proposal, which viewers
and agents can read. Git gets tokens for them. A value that has the form of a port, a path
or a full host name counts as harmless, and the first word of a command counts as its
program. Each option in a value, as in *JAVA_OPTS*, has its own token, so an edit can add or
remove one.

## Open and private files

Elsewhere, a secret is recognised by its name, form or place, and a mere suspicion makes a
file private. Root's crontab is open if it sets only cron's own variables. A file whose
whole text an approved proposal has written is open if it was not private, and every account
or a *read* line lets opsdeck read it. Backup copies beside env files and *secret_files* are
private. A review shows the names in an env file that has a *read* line.

*opsdeck-repo*(5) says which files an adoption releases. An open file is private again while
it has a word that looks like a credential, has no token, and is not in its reference: a mix
of letters and digits that is long, stands alone, or follows a word such as "pass" or
"login". Release it with *--path*, or restore it.

You release a path, not a text, so whoever can write to the directory can put another file
there. But _authorized_keys_ is private again as soon as it has more than keys and comments,
unless every account can read it.

A check's jq gets the text of the files that its own commands read, with tokens for the
secrets that were recognised. What a check takes from a file is open, whatever the file's
mode: everybody sees which programs a crontab runs, for instance.

## What tokens reveal

Tokens depend on _estate.key_ in the state directory, and those of private files also on a
key on their host. With a new key, such files show as drift until you adopt them again.
Tokens differ between files, but not between hosts. Somebody who can read tokens, and can
write the same file or command output on any host, can test guesses. The length of a secret
is not hidden. If your review of a proposal fails because a secret "would no longer be
recognized", the proposer learns that too, and with it a little about the value. The names
of containers and images are never hidden, even if Compose has made them from variables.

## Secrets in changes

Whoever may write a file with a secret can make it readable, so such a step needs a typed
approval, and a permit unless a *may* line names that secret.

The runner keeps old contents of files and old values of secrets on their host, where only
root can read them. Old contents expire only if they contain no old secret. Generated
secrets exist only on their host.

# SEE ALSO

*opsdeck*(1), *opsdeck-proposal*(5), *opsdeck-mcp*(7), *opsdeck-runner*(7)
