#!/bin/sh
# Comes between no_links.sh and watch.sh on a host without a runner, where only the login's own rights count.
# shellcheck disable=SC2034
set -f

# As with the runner's -C, there are no rights to drop.
own_dir=none
as_anybody() { "$@"; }

# A host without a runner has no boundary, so everything is allowed.
may_hash() { true; }
may_read() { true; }
is_barred() { false; }
is_kernel() { false; }

# There is no key for hashes, no named secret, and no place for copies.
name_digest() { id=-; }
is_sealed() { false; }
keep_copy() { cat >/dev/null; }

# No boundary limits what is read here, so the paths come from the list and not from the request.
watch_arguments() {
	{
		for path; do
			printf 'path %s\n' "$path"
		done
		grep -a '^known '
	} | list_watched
}

encode() { base64 | tr -d '\n'; }

refuse() {
	echo "$*" >&2
	exit 3
}
