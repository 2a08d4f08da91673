opsdeck-silences(5)

# NAME

opsdeck-silences - silences and exceptions.yml

# DESCRIPTION

There are two ways to keep a known problem quiet. A *silence* stops messages until
it ends, and is kept in the store. An *exception* has a reason, and is kept in git.
The checks keep running under both. Only operators may start or end them, and the
audit log records it. *opsdeck silence list* and *opsdeck silence end* work for both.

# SILENCES

A silenced finding keeps its state. A silence lasts up to 30 days. One that has
expired stays on the screen while no server is running. One that has expired only
because the bastion's clock was ahead comes back when the clock is set right.

*opsdeck silence* _HOST CHECK_ silences a current problem, for 24 hours by default.
For an outage, it covers every host that is down with it. It ends early when the
finding or one of its items gets worse, another item fails, a drifted file changes
again, or the finding stays ok for 15 minutes. Any remaining problem is then
reported again.

A silence for a whole host, for a tag, or for a check that has no problem lasts 2
hours by default. It holds back all messages except emergencies. Afterwards only
what differs from the start is reported. The silence of a whole host or switch also
covers the check "reachable" of the hosts that are *behind* it. For one check of a
tag, give '\*' as the host.

# EXCEPTIONS

A reference of lines can have exceptions inline; see *opsdeck-repo*(5). All others
are entries of _exceptions.yml_:

```
# exceptions.yml
- check: units
  hosts: [web1]
  items: [legacy.service]
  state: crit
  until: 2027-03-18
  reason: replaced in March
- check: files
  hosts: [web1]
  path: etc/motd
  lines: ["Last update: *"]
  reason: changes nightly
- check: load
  tags: [lab]
  start: sun 02:30
  for: 2h
  reason: weekly backup
```

*check*, *hosts*, *tags*
	The findings that an entry covers. Each is a name or a list of names.

*reason*
	Why. Required.

*opsdeck repo validate* reports exceptions that have ended, and names that match
nothing.

## For a problem

*opsdeck except* commits such an entry, and removes those that have ended. Unlike an
adoption, it leaves the reference as it is. If exceptions cover all that is wrong with
a finding, its state is excepted, never ok. Otherwise it has the worst state of the
rest.

*items*
	Cover only these: the exact name of an item, the path of a drifted file
	(whatever its content), a drifted line after its + or -, or a rule of the check,
	such as rule:0 for the first.

*state*
	The worst state that is covered. With suggestion, the exception takes its items off the list
	of suggestions, and covers no problem.

*until*
	A date, which means 00:00 UTC, or an RFC 3339 time. An exception that ends more than
	a year from now is ignored, and the home screen says so. Without *until*, the
	exception stays for good.

*by*
	Who added it. Optional.

## For a path

A check that compares files leaves these differences out, so its finding can be ok.
The first entry that matches a file counts. These entries have no end, and
*opsdeck silence list* does not show them.

*path*
	A shell pattern, without the leading slash. Without *ignore* and *lines*, the path
	is ignored completely.

*ignore*
	A list of content, mode, owner, extra (exists only on the host) and missing.

*lines*
	Shell patterns for lines to ignore.

## For a planned window

The server silences the hosts at each start. Without *check*, that covers all checks.

*start*
	A time such as 03:00, sun 02:30, mon-fri 22:00 or 2027-01-10 22:00, in the
	server's time zone. If summer time skips or repeats it, the window still opens
	once and keeps its length.

*for*
	Its length, at most 7d.

If you end a planned window early, it opens again at its next start.

# SEE ALSO

*opsdeck*(1), *opsdeck-notify*(5)
