#!/bin/sh
# has_all LOGIN: true if sudo lets the login run everything without a password. Root asks, because the
# login's own question could be logged as a failure, and only if root has a rule itself. The last rule
# wins, so no other may follow.
has_all() {
	grep -Eqs '^root[[:space:]]+ALL *= *[(]ALL[^)]*[)][[:space:]]*ALL$' /etc/sudoers &&
		LC_ALL=C sudo -n -l -U "$1" 2>/dev/null | grep . | tail -n 1 |
		grep -Eqx ' *[(](ALL|root)( : [A-Za-z]+)?[)] NOPASSWD: ALL'
}
