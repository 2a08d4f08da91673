#!/bin/sh
# Every command line that a message, a runbook or a document quotes names a command and options that exist.
# A command without arguments gets none.
set -eu
opsdeck=$(pwd)/opsdeck
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"

# A command line stands in backquotes, after "sudo" or "run:", or at the start of a line of a code block.
# Print its plain words, and then its long options.
quoted()
{
	# shellcheck disable=SC2016 # a Perl program
	find src ui runbooks checks docs man README.md -name samples -prune -o -name expected -prune -o -type f \
		\( -name '*.[ch]' -o -name '*.md' -o -name '*.yml' -o -name '*.txt' -o -name '*.scd' -o -name '*.sh' \) -print0 2>/dev/null |
		xargs -0 perl -0777 -ne '
			s/"\n\s*"//g if $ARGV =~ /\.[ch]$/;
			s/^```.*?^```/$& =~ s{^(?=opsdeck)}{`}mgr/msge;
			while (/(?:`|sudo |[Rr]un: |yet: |\\n  |^ {4,})opsdeck((?: [a-z][a-z-]*(?![\w\/.=]))+)([^`\n\\|#&;]*)/mg) {
				my ($words, $rest) = ($1, $2);
				print $words, map(" $_", $rest =~ /(?<= )(--[a-z-]+)/g), "\n" }' | sort -u
}

lines=$(quoted)
[ "$(echo "$lines" | wc -l)" -gt 40 ] || { echo "too few command lines were found"; exit 1; }
echo "$lines" | {
	fail=0
	while read -r line; do
		words=${line%% --*}
		# shellcheck disable=SC2086 # several words
		help=$("$opsdeck" help $words 2>&1) || { echo "opsdeck $line: $help"; fail=1; continue; }
		case $(echo "$help" | sed -n 1p) in
		"usage: opsdeck $words "* | *[A-Z]*' [OPTION...]' | *'] [OPTION...]' | 'usage: opsdeck agent mcp '*) ;;
		*) echo "opsdeck $line: that command takes no arguments"; fail=1 ;;
		esac
		for option in ${line#"$words"}; do
			case $help in *"$option"* ) ;; *)
				[ "$option" = --help ] || { echo "opsdeck $line: there is no $option"; fail=1; } ;;
			esac
		done
	done
	exit $fail
}
