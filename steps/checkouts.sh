#!/bin/sh
# The git checkouts that have Compose projects. Only opsdeck-checkout runs git in them, and never with root's rights
# unless the checkout is root's.

# checkout_of PATH: print the top of the checkout above it, or fail. etckeeper only records what happens in /etc.
checkout_of() {
	local top="$1"
	while top=${top%/*} && [ -n "$top" ] && [ "$top" != /etc ]; do
		if [ -e "$top/.git" ]; then
			echo "$top"
			return
		fi
	done
	return 1
}

owner_of_checkout() {
	stat -c %u "$1" "$1/.git" | sort -n | tail -n 1
}

# may_use_checkout TOP: true if no ordinary account can choose what git reads and writes there. Otherwise $distrust says why.
may_use_checkout() {
	local part
	for part in config objects refs logs; do
		may_obey "$1/.git/$part" || return
	done
}

# in_checkout TOP COMMAND [ARGUMENT...]: call may_use_checkout first.
in_checkout() {
	"$lib/opsdeck-as" "$(owner_of_checkout "$1")" "$lib/opsdeck-checkout" "$@"
}

# git_error TEXT: print the line that says why git has failed, without a login that its URL may have.
git_error() {
	printf '%s\n' "$1" | sed -E 's,://[^/ ]*@,://,g' | awk '/rejected|^(fatal|error):/ && !found++ { first = $0 } { last = $0 } END { print found ? first : last }'
}
