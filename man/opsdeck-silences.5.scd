opsdeck-silences(5)

# NAME

opsdeck-silences - acknowledgements, waivers.yml and maintenance.yml

# DESCRIPTION

A silence keeps a known problem quiet. It has a reason and an end, and the checks
keep running. Only operators may start or end one, and the audit log records it.
An expired silence stays on the screen while no server is running.

The *opsdeck silence* commands start, list and end silences. You can also write
the two files below, in the ops repo.

# ACKNOWLEDGEMENTS

An acknowledged finding keeps its state, but causes no reminders. For an outage,
the acknowledgement covers every host that is down with it. It lasts 24 hours, or
with *--for* up to 30 days, and is kept in the store.

It ends early when the finding or one of its items gets worse, another item fails,
a drifted file changes again, or the finding stays ok for 15 minutes. Any
remaining problem is then reported again. It survives a shorter recovery, a check
that cannot be read for a while, and a restart of the server.

# WAIVERS

A waiver is an accepted exception. Unlike an adoption, it leaves the reference as
it is. If waivers cover all that is wrong with a finding, its state is waived,
never ok. Otherwise it has the worst state of the rest.

*opsdeck silence waive* commits an entry that lasts 90 days, or with *--for* up to
a year, and removes the entries that have ended.

```
# waivers.yml
- check: services
  hosts: [web1]
  items: [legacy.service]
  state: crit
  until: 2027-03-18
  by: max
  reason: replaced in March
```

*check*, *hosts*, *tags*
	The findings that it covers.

*items*
	Cover only these: the exact name of an item, the path of a drifted file
	(whatever its content), a drifted line after its + or -, or a rule of the check,
	such as rule:0 for the first.

*state*
	The worst state that is covered. With suggestion, the waiver takes its items off the list
	of suggestions, and covers no problem.

*until*
	A date, which means 00:00 UTC, or an RFC 3339 time. A waiver that ends more than
	a year from now is ignored, and the home screen says so.

*reason*, *by*
	Why, and optionally who.

*opsdeck repo validate* reports waivers that have ended, and names that match
nothing.

# MAINTENANCE

During maintenance, messages about the hosts are held back, except for
emergencies. Afterwards only what differs from the start is reported, including
recoveries. Maintenance of all checks of a named host or switch also covers the
check "reachable" of the hosts that are *behind* it.

*opsdeck silence maintenance* starts it now, for 2 hours, or with *--for* up to 7
days. Planned windows are in a file:

```
# maintenance.yml
- tags: [lab]
  checks: [load]
  start: sun 02:30
  for: 2h
  reason: weekly backup
```

*hosts*, *tags*, *checks*
	What it covers. Without *checks*, it covers all of them.

*start*
	A time such as 03:00, sun 02:30, mon-fri 22:00 or 2027-01-10 22:00, in the
	server's time zone. If summer time skips or repeats it, the window still opens
	once and keeps its length.

*for*
	Its length, at most 7d.

*reason*
	Why.

If you end a planned window early, it opens again at its next start.

# SEE ALSO

*opsdeck*(1), *opsdeck-notify*(5)
