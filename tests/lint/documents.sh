#!/bin/sh
# The documents lead somewhere: their links, the paths of the source that they name, and the man pages that they
# or the program name all exist. And the man page of each file has all of its keys, as has its schema.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"
documents=$(find ./*.md checks/README.md docs refs runbooks tests -name '*.md' | sort)

# anchors FILE: the names by which a link reaches the file's headings.
anchors() { sed -n 's/^##* //p' "$1" | tr 'A-Z ' 'a-z-' | tr -cd 'a-z0-9_\n-'; }

links()
{
	grep -oE '\]\([^):]+\)|(src|srcset)="[^":]+"' "$1" | sed -E 's/^[^("]*.//; s/.$//' | while read -r link; do
		file=${link%%#*}
		case $file in
		"") file=$1 ;;
		*) file=${1%/*}/$file ;;
		esac
		if [ ! -e "$file" ]; then
			echo "$1: the link $link leads nowhere"
		elif [ "$link" != "${link#*#}" ] && ! anchors "$file" | grep -xF "${link#*#}" >/dev/null; then
			echo "$1: there is no heading $link"
		fi
	done
}

# Paths with capitals or patterns, such as src/DIR/*.c, stand for many.
paths()
{
	# shellcheck disable=SC2016 # backticks of Markdown
	grep -oE '`(src|ui|tests|man|docs|debian|data)/[a-z0-9_./-]*[` ]' "$1" | tr -d '` ' | while read -r path; do
		[ -e "$path" ] || echo "$1: there is no $path"
	done
}

pages()
{
	grep -rIoE 'opsdeck(-[a-z]+)?\*?\([0-9]\)' ./*.md checks/README.md docs man src ui | tr -d '*)' | tr '(' . | sort -u |
		while IFS=: read -r file page; do
			[ -f "man/$page.scd" ] || echo "$file: there is no man page $page"
		done
}

# keys PAGE SOURCE...: each word in the sources' lists of keys is bold somewhere in the page.
keys()
{
	page=man/opsdeck-$1.5.scd
	shift
	found=$(cat "$@" | tr '\n;' ' \n' | grep -oE '(keys[a-z_]*|known)\[[A-Z_]*\] =.*|define (SCOPE|SETTINGS)_KEYS[^(]*' |
		grep -o '"[a-z0-9_]*"' | tr -d '"' | sort -u)
	[ -n "$found" ] || echo "$*: no keys found"
	for key in $found; do
		grep -qF "*$key*" "$page" || echo "$page lacks the key $key"
		case $page in
		*-fleet.* | *-notify.* | *-policy.* | *-silences.*)
			grep -qE "[ {]$key:" data/schemas.yml || echo "data/schemas.yml lacks the key $key"
			;;
		esac
	done
}

problems=$(
	for document in $documents; do
		links "$document"
		paths "$document"
	done
	for page in docs/guide/*; do
		grep -LF "${page#docs/}" docs/guide.md Makefile.am | sed "s|\$| does not list $page|"
	done
	pages
	keys check src/config/check/*.c src/cli/check/sample.c
	keys cockpit ui/settings.c ui/term/theme.c ui/keymap/keymap.c
	keys fleet src/config/fleet/fleet.c src/config/fleet/settings.h
	keys notify src/config/notify_rules.c
	keys policy src/config/policy.c
	keys proposal src/config/proposal/proposal.c src/server/change/propose/*.c
	keys repo src/config/note.c
	keys serve src/server/state/serve_file.c
	keys silences src/config/exceptions.c
	keys step src/config/runner/load_step_type.c
)
[ -z "$problems" ] || { echo "$problems"; exit 1; }
