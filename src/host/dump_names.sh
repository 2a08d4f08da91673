#!/bin/sh
# shellcheck shell=dash disable=SC2034
# embed: verbatim
# How the enrolment and opsdeck-dumps recognise a dump or an archive by its name.

# A type, followed by any number of suffixes for compression, encryption, rotation or a date.
dump_name='[.](sql|psql|pgsql|mysql|dump|pgdump|dmp|backup|sqlite3?|db|rdb|archive|tar|tgz|tbz2?|txz|tzst|zip|7z)'
dump_name=$dump_name'([.](gz|bz2|xz|zstd?|lz4|gpg|age|enc)|[-._][0-9][-0-9_T:]*)*$'

# These are no series: logs, what the check vzdump judges, parts of PostgreSQL's directory dumps and
# of its log, and the copies that Debian makes only after a change.
other_name='([.]log[-.]|/vzdump-|/[0-9]+[.]dat[.]|/[0-9A-F]{24}[.]|/(dpkg|apt|aptitude|alternatives)[.][a-z_]+[.][0-9])[^/]*$'

# With a line break in a name, a file could forge lines of output.
line_break='
'
