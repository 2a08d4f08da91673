opsdeck-notify(5)

# NAME

opsdeck-notify - notify.yml, and when a finding becomes a message

# DESCRIPTION

The cockpit and *opsdeck history* show every change of state at once. If
_serve.yml_ has channels, the server also sends messages. The optional file
_notify.yml_ in the ops repo says which. *opsdeck server notify explain* shows
what it means for a host and check. Times are in the server's time zone.

# EXAMPLE

```
# notify.yml
quiet_hours: [22:00-07:00]
rules:
  - {checks: load, hours: 02:00-04:00, notify: briefing}
  - {tags: lab, notify: never}
  - {states: [crit, unreachable], notify: now, channels: phone}
```

# KEYS

*rules*
	A list; see RULES.

*quiet_hours*
	Hours in which normal alarms are left to the briefing. There are none by
	default.

*briefing*
	The time of the daily briefing, or never. The default is the end of the quiet
	hours, or else 07:30.

*confirm_after*
	How long a problem must last before it is reported (2m).

*group_wait*
	Findings that are confirmed within this time share a message (30s).

*group_every*
	Further hosts with the same check and state follow after this time (5m).

# RULES

The first rule that matches a finding decides. If none matches, unknown goes to
the briefing, and the other states are normal. A finding that stays unknown for
five times *confirm_after* becomes normal too, unless it lacks a reference.

*name*
	A name to show in explanations.

*states*, *checks*, *tags*, *hosts*, *hours*
	Conditions. Each is one value or a list.

*says*
	Another condition: shell patterns for the summary or the text of an item.

*notify*
	emergency, now, normal, briefing or never. The default is normal, which means
	now, except in quiet hours.

*channels*
	Send now and normal only to these channels. If _serve.yml_ has none of them,
	all channels are used.

# WHAT IS REPORTED

Problems
	A finding that gets worse is checked again after *confirm_after*, whatever the
	interval of its check. If it is still bad, an alarm follows. A bad result that
	*fail_after* keeps off the screen is also checked again soon, and is in the
	briefing if it passes.

Items
	Each item that becomes crit, such as a service, and each file or line that drifts
	has its own alarm, even if the finding is already bad. It must last for
	*confirm_after* by itself, unless items keep failing in turn for 10 minutes.
	Items that fail together share a message. If one recovers while others are still
	crit, the message is "partly resolved". The first alarm of a crit item waits for
	*group_every* only if its check has just raised alarms on three hosts.

	While a finding stays bad, an item gets three alarms, and then one an hour. All its
	items together get ten, and then two an hour.

Applications
	Of the checks services, containers and compose, the first that finds an application broken
	reports it. That alarm covers what the others say about the same application, and the drift of its
	containers, until it is resolved or silenced, and for at most a day.

Recoveries
	They are confirmed in the same way. The message is silent, and goes only to the
	channels that got the alarm. Becoming unknown is no recovery: it is an alarm if
	it lasts.

	If three or more problems came and went, the daily briefing only counts those that had
	an alarm, or that were too brief for one and were not drift. *opsdeck briefing* lists them.

Reminders
	crit and unreachable are repeated after 4 hours and then daily, unless they are
	silenced. When a silence or an exception ends, the finding is reported
	again. After a host's silence, only what differs from the last message is reported.

Flapping
	A recovery after the third alarm within an hour is reported as flapping. The
	next message comes when the state has lasted for 30 minutes, or is worse than
	before.

Outages
	Nothing is reported about the checks of a host that is unreachable. A switch and
	the hosts behind it share a message. An alarm about a cluster's votes or links also
	names the nodes, votes and links whose loss is not yet confirmed.

	If there are several remote hosts and none answers, the message is "the bastion
	reaches nothing", with the state unknown. The cockpit and *opsdeck status* then
	show one row, named (all). Counts, *--fail-on* and the metrics still take each
	host as unreachable.

Emergencies
	A lost quorum, a faulted ZFS pool and a nearly empty UPS are emergencies, unless
	a rule that names their check says otherwise. An emergency is checked again
	after 20 seconds. It goes to every channel, every 15 minutes, until it is
	silenced or over. Its first message ends an earlier silence.

	An emergency continues while its check has no result. If its host goes down, it
	is reported, but not repeated. The three above, and those of rules with *says*,
	are also reported on a silenced host: silence the finding if you caused it. Under an
	exception they are reported once.

Failed updates
	Security updates that are held back after a rollback are left to the briefing, until
	they have waited for *updates_days*.

Expected changes
	While a wave of a proposal runs, and up to 10 minutes after its last step,
	changes of state are expected in the checks that verify it. If it runs a
	command, controls a service or upgrades a package, they are expected in all
	checks of that host. They name the proposal as their cause, and are reported
	only if they are still bad at the end, or after 30 minutes. Emergencies do not
	wait, nor does a problem that begins after the wave has ended.

	They are also expected for 10 minutes after any other upgrade that the check
	package-log finds in the log of dpkg. It runs on hosts with the tag package-log.
	An upgrade from before its first run explains nothing.

Proposals
	A proposal or question of an agent, or a proposal of the server, is announced once, with
	the findings that it concerns and the command that opens its review. The message waits
	for *group_wait*, or for *confirm_after* if there is no such finding, and is not sent if
	an operator opens the review first. Such messages are at least *group_every* apart, and
	twelve times that in quiet hours. A message also names the newer proposals.

	The rules for those findings choose its urgency and channels. A normal one is held
	until the quiet hours end.

opsdeck itself
	If the store cannot be written, as on a full disk, or if checks are overdue, the
	server tells every channel, whatever the rules say, and repeats that every 4
	hours. So does a server that cannot start on a full disk. A check is overdue
	after three of its intervals plus four deadlines of its host.

A server that runs on demand, as for *opsdeck sweep* from cron, stays until it has
checked new problems again, and while an emergency is not silenced. Other
reminders and the briefing go out with the next sweep.

# SEE ALSO

*opsdeck*(1), *opsdeck-serve*(5), *opsdeck-silences*(5)
