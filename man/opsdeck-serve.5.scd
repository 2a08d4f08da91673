opsdeck-serve(5)

# NAME

opsdeck-serve - serve.yml, the settings of the server

# DESCRIPTION

_serve.yml_ holds what does not belong into the ops repo: roles, SSH keys, channels
for messages, and how to start the agent. The systemd unit reads
_/etc/opsdeck/serve.yml_, which *opsdeck setup* writes. A server that runs on
demand reads _serve.yml_ in its state directory, if there is one. *opsdeck server
info* shows the path.

The server reads the file only when it starts. After an edit, run *opsdeck setup*
again with sudo; for a server that runs on demand, run *opsdeck server stop*.

# EXAMPLE

```
# serve.yml
repo: /srv/ops.git
state: /var/lib/opsdeck/state
socket: /run/opsdeck/sock
roles:
  operators: [max, "@adm"]
  viewers: ["@staff"]
  agents: [luna]
keys:
  read: /etc/opsdeck/read
  apply: /etc/opsdeck/apply
  deploy: /etc/opsdeck/deploy
channels:
  phone: {type: ntfy, secret: /etc/opsdeck/phone}
  mail: {type: mail, to: [max@example.org], from: ops@example.org}
heartbeat: /etc/opsdeck/ping
ask: {run: [/home/luna/bin/answer], timeout: 5m, user: luna, when: [{states: crit}]}
```

# KEYS

*repo*, *state*, *socket*
	The paths of the ops repo, the state directory and the server's socket.

*roles*
	The lists *operators*, *viewers* and *agents*, of logins and @groups. Operators
	decide, agents read and propose, and viewers only read.

*keys*
	See SSH KEYS.

*known_hosts*
	The file with the trusted host keys, in place of _known_hosts_ in the state
	directory. *opsdeck host enrol* and *opsdeck proposal review key:HOST* add to it. The server does
	not read _~/.ssh/known_hosts_.

*channels*
	A map from each channel's name to its keys; see CHANNELS.

*heartbeat*
	A secret file whose URL gets an empty POST after each sweep of the whole fleet
	that was stored and left no check overdue or unloaded, at most five times a
	minute. Use a service such as Healthchecks, which warns you when the pings
	stop. A failed ping is written to the server's log.

*ask*
	See ASKING THE AGENT.

*log_level*
	error, warn, info (the default) or debug. At info, the server logs its start and
	the states of proposals. Debug adds each request, login, command and delivery
	with its duration, and each change of state of a finding or a step. The log has
	no input or output of commands, and is redacted.

	The systemd unit logs to the journal, with these priorities: try *journalctl -u
	opsdeck -p warning*. A server that runs on demand writes _STATE/serve.log_.

	Whatever the level, an operator who runs a command with *-v* sees the debug log of
	the whole server until that command ends. Lines are dropped if they are read too slowly.

# SSH KEYS

*read*, *apply*
	The private key files of the two logins. If the name ends in .pub, if only
	its .pub file exists, or if the key has a passphrase, the SSH agent signs with that
	key. The server never asks for a passphrase.

	Without these, both logins use your own keys: those of your SSH agent, and
	id_ed25519, id_ecdsa, id_rsa, id_ed25519_sk and id_ecdsa_sk in _~/.ssh_.

*deploy*
	The private key file for the remote of the ops repo.

*agent*
	The socket of the SSH agent. Without it, each client offers its SSH_AUTH_SOCK
	to a server that runs on demand under the same user.

	The server uses the newest SSH agent that answers and has a key. It offers a
	host up to five of these keys, then your default key file. When the keys
	change, hosts that refused a login are tried again. An SSH agent that another
	user runs is ignored, unless that is root or the user who ran su or sudo.

# CHANNELS

*opsdeck-notify*(5) says which messages are sent. Try the channels with *opsdeck
doctor --channel*. Without any, the cockpit's header shows NO CHANNEL.

*secret* names a file of mode 0600, with a URL on its first line and an optional
token on its second. It is read again for each message. *opsdeck setup* gives
such files to the server's account. Certificates are checked against the
system's, and redirects are not followed.

*type* is one of these:

ntfy
	The secret is the URL of a topic, and an access token if the topic needs one.

gotify
	The secret is https://HOST/message, and the application's token.

discord, slack
	The secret is the URL of a webhook. slack also fits other services with that
	format.

json
	Any URL. It gets the document that is described below. With a token, the header
	X-Opsdeck-Signature holds "v1=" and the HMAC-SHA256, in hex, of the value of
	X-Opsdeck-Timestamp, a dot, and the body.

mail
	Runs _/usr/sbin/sendmail_. Takes *to* and an optional *from*, and no secret.

program
	Runs the command *run* for at most 30 seconds, with the path of the optional
	secret in OPSDECK_SECRET_FILE. It reads one line of JSON: id, estate, at, kind,
	state, silent, title, text, findings [host, check, state, summary, since].

	Exit status 0 means delivered. 75 means try again; the program may print
	"retry-after: SECONDS". Any other status is a failure, and the first line of
	standard error is shown. For Telegram, Matrix and others, use
	_examples/apprise-channel_ in the data directory that *opsdeck server info* shows.

## Delivery

A message waits in the store until it is delivered, and each channel delivers in
order. A message can arrive twice; it then has the same id, in X-Opsdeck-Id or
Message-ID.

The time between tries doubles from 10 seconds to 10 minutes, unless the service
sends Retry-After, which is obeyed for up to an hour.
Once the oldest message of a failing channel is five minutes
old, one summary replaces all but the latest briefing. A server that runs on
demand stays until everything is delivered, but at most a day. Removing a channel
drops its messages, and the other channels report that.

A channel counts as failed if it refuses a message, as with HTTP 404, asks for a
delay of over five minutes, or cannot be reached five times in a row. The cockpit,
the briefing and *opsdeck status* show it, and the other channels report it.

A channel that has refused is used again when its settings or its secret file
change, or when it passes the test. All types but discord are also tried every
hour, and for each emergency.

# ASKING THE AGENT

*opsdeck agent ask* and the cockpit's key t start a program in the directory /. Its
standard input has your question, and what the tool *finding* says. Up to 16 KiB
of its output are shown with the finding, with secrets replaced, until the
finding becomes ok or you ask again. It proposes changes like any agent.

*run*
	The program and its arguments. Give the agent no tools but those of *opsdeck
	agent mcp*, because its input contains what hosts wrote.

*timeout*
	Its time limit (5m, at most 1h).

*user*
	Run it by sudo as this login, which must have the role of an agent. *opsdeck
	setup* adds the sudoers line, which lets the server run any program as that
	login.

*ssh*, *key*
	Or run it by ssh at LOGIN@HOST, optionally with this private key. Under the
	systemd unit, the host's key must be trusted by opsdeck or be in
	_/etc/ssh/ssh_known_hosts_. At the time limit the connection is closed, which
	may leave the program running.

*when*
	Rules for the alarms that start the agent by themselves. There are none by default.
	Each has any of *checks*, *hosts* (or groups) and *states*, as one value or a list.

*per_day*
	How often these rules may start it within 24 hours (10).

A rule applies when a finding is reported as new or worse (see *opsdeck-notify*(5)), also
in quiet hours and without a channel. The alarm does not wait for the agent. Findings
that are reported at the same moment, such as those of an outage, start it once, and
its answer is shown with each. It is not started:

- for a finding that is silenced, or for which a proposal is waiting;
- twice for one finding, unless a further item fails or it has been ok for an hour;
- within an hour for the same check and summary on another host;
- for what begins within ten minutes, plus one interval of the check, after an agent's
  change of that host. A change of _fleet.yml_, a check or a reference counts for all hosts, for
  ten minutes.

In the last case, and if the budget is used up or four agents are working, the finding
says so.

The systemd unit requires *user* or *ssh*, because the server's account holds the
SSH keys. Without either, a server that runs on demand runs the program as you.

# THE SYSTEMD UNIT

opsdeck.service runs the server permanently as the user opsdeck. *opsdeck setup*
creates all that it needs. To change or remove a role, edit _serve.yml_ and run
setup again: it updates the sudoers files, the SSH keys and the group opsdeck-viewers, which can read
the store. A process keeps its groups until it ends.

Roles
	Without *--operator*, the user who runs sudo becomes the operator. An agent's
	account is created if it is missing. It must not be an operator's, nor belong
	to a group such as sudo or docker.

The channel
	If _serve.yml_ has none, setup asks for one on a terminal, and tests it. It takes a URL
	for ntfy unless it looks like one of Discord, Slack or Gotify.

What it takes over
	If you run setup in an ops repo, the server takes over its commits and its
	remote, the store with history, proposals and host keys, and *channels* and
	*heartbeat*, whose secrets are copied to _/etc/opsdeck_. setup names every
	setting that it leaves out. The old store is renamed, and the old directory now
	leads to the new server. Restart any cockpit or agent that was open.

	Without an ops repo, the server starts with a new one that lists only this
	machine.

The ops repo
	It is a bare repository that only the server's account can write to. Operators
	can push, and everybody with a role can fetch: through sudo on the bastion, and
	through SSH from elsewhere, as opsdeck@BASTION:/srv/ops.git. setup adds it as the remote
	bastion to the repo that it takes over. For SSH, it
	copies each person's authorized_keys; as the user opsdeck, these keys allow
	nothing else. If you synchronise a directory between machines, keep a clone in it,
	not the server's repository.

Logins
	The server has SSH keys of its own. *opsdeck host enrol* installs them on the
	hosts, and removes earlier ones: every other key of its own accounts, and from any
	other login those with the comment opsdeck-read or opsdeck-apply. On the bastion
	itself, checks without sudo run as opsdeck-check, which cannot read these keys.

# SEE ALSO

*opsdeck*(1), *opsdeck-notify*(5), *opsdeck-mcp*(7)
