#!/bin/sh
# embed: verbatim
# Previews steps for a review.

# show_phase PHASE: print "PHASE BASE64", or exit.
show_phase() {
	local failed
	printf '%s ' "$1"
	# A pipeline hides the status of its first command, so descriptor 3 reports a failure.
	# Descriptor 4 is our own output. The phase gets neither.
	{
		failed=$({
			{ run_phase "$1" 120 3>&- 4>&- || echo $? >&3; } | encode >&4
		} 3>&1)
	} 4>&1
	[ -z "$failed" ] || end_preview "$failed"
}

# end_preview STATUS: a phase has failed. Tell the server only whether its time was up.
end_preview() {
	case $1 in
	124 | 137 | 143) exit 124 ;;
	*) exit 3 ;;
	esac
}

# Print the current state and the review text for each step on standard input, one step per line.
# With "again", the server only compares the states, so apt's slow part of the review is left out.
preview() {
	local count=0 occasion="$1"
	kinds=$lib/steps dir=/nonexistent earlier='' new_directories=''
	echo "boundary $(sum <"$lib/boundary")"
	while read -r words; do
		count=$((count + 1))
		if [ $count -gt 64 ]; then
			refuse "too many steps"
		fi
		echo step
		check_step $words || exit
		set -- $words
		echo "kind $(sum <"$kinds/$1")"
		state=
		state=$(run_phase state 120) || end_preview $?
		printf 'state %s\n' "$(printf %s "$state" | encode)"
		if [ "$occasion $1" = 'again package' ]; then
			echo 'show '
		else
			show_phase show
		fi
		if [ "$1" = file ]; then
			show_phase content
		fi
		note_step "$@"
	done
}

# foresee KIND VERB OBJECT [NAME=VALUE...]: run this phase for the helper of a check, and print a refusal too.
foresee() {
	kinds=$lib/steps dir=/nonexistent state='' earlier='' words=$*
	check_step "$@" 2>&1 && run_phase foresee 240 2>&1
}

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

# checkouts DIRECTORY...: checkout_of for the helper of a check.
checkouts() {
	local directory
	for directory; do
		checkout_of "$directory/." || true
	done
}
