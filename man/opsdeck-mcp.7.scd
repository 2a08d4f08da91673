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
	them until the agent names the check.

*finding*
	One finding with its diff, history and earlier proposals, what can be proposed,
	and who would decide.

*logs*
	The logs behind a finding.

*read*, *grep*
	The accepted references, runbooks, notes, _check.yml_ files, _AGENTS.md_,
	_README.md_ and opsdeck's settings in the ops repo. Secrets are replaced, and the
	references of private files are only tokens. *grep* takes a literal text.

*boundary*
	The steps that need no permit on a host, and the policy's verdict on each.

*propose*
	Send a proposal; see *opsdeck-proposal*(5). With *try*, show the review and the
	verdict, but store nothing.

*proposals*, *withdraw*
	List proposals, or withdraw one. With *wait*, *proposals* waits up to 45 seconds
	for the outcome.

An answer has at most 8 KiB. Its last line says how to get the rest.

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

The waiting proposals of one login may take up 8 MiB. A withdrawn one counts for up
to an hour after it was made.

The cockpit lists stuck changes first, then operators' proposals, then those for
findings that are crit or unreachable and not silenced. If an agent has three or
more others, they share one row.

# SEE ALSO

*opsdeck*(1), *opsdeck-proposal*(5), *opsdeck-serve*(5)
