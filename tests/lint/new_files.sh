#!/bin/sh
# Runs clang-tidy, perlcritic, flake8, mypy and ShellCheck over the files that exempt.txt does not list.
# Run it in a build directory, where clang-tidy finds the generated headers.
#   new_files.sh [FILE...]    only these files, named from the top of the source tree
set -euf
build=$(pwd)
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"

for tool in clang-tidy-22 perlcritic flake8 mypy shellcheck; do
	command -v $tool >/dev/null || { echo "skipped: $tool is not installed; run tests/packages lint"; exit 77; }
done

status=0
# A later file of the same name would be exempt too.
while read -r file; do
	case $file in
	'#'*) ;;
	*) [ -f "$file" ] || { echo "$file is gone: remove it from tests/lint/exempt.txt"; status=1; } ;;
	esac
done <tests/lint/exempt.txt

# With its default of 225,000 nodes for each function, the analyzer takes five times as long.
lint_c() {
	# shellcheck disable=SC2046 # a list of words
	clang-tidy-22 --quiet "$1" -- -Xclang -analyzer-config -Xclang max-nodes=20000 -x c -std=c23 -w -DHAVE_CONFIG_H -D_GNU_SOURCE -DPKGDATADIR='""' \
		-Isrc -I. -I"$build" -I"$build/src" $(pkg-config --cflags libpq ncursesw)
}

# perlcritic takes a second to start, so it gets all files at once. One without #! is appended to one that has `use strict`
# and `use warnings`.
lint_perl() {
	[ $# != 0 ] || return 0
	grep -l '^#!' "$@" | xargs -r perlcritic --quiet --profile .perlcriticrc || status=1
	grep -L '^#!' "$@" | xargs -r perlcritic --quiet --profile .perlcriticrc --exclude 'RequireUse(Strict|Warnings)' || status=1
}

is_perl() {
	case $1 in
	*.p[lm]) ;;
	*) head -n 1 "$1" | grep -q '^#!.*perl' ;;
	esac
}

lint_python() {
	flake8 "$1" || return
	case $1 in
	tests/*) ;;
	*) mypy --strict --ignore-missing-imports --no-error-summary --cache-dir /dev/null "$1" ;;
	esac
}

# shell.sh checks all shell code except the tests' libraries. These share their variables with the scripts that read them.
lint_library() {
	grep -q '^#!' "$1" || shellcheck -s bash -e SC1091,SC2034,SC2154 "$1"
}

lint() {
	case $1 in
	*.[ch]) lint_c "$1" ;;
	*.py) lint_python "$1" ;;
	tests/*.sh) lint_library "$1" ;;
	*) ! head -n 1 "$1" | grep -q '^#!.*python' || lint_python "$1" ;;
	esac
}

all_sources() {
	for directory in .ci checks data demo examples man src steps tests ui; do
		[ -d $directory ] || continue
		find $directory -type f \( -name '*.[ch]' -o -name '*.p[lmy]' -o -path 'tests/*.sh' \)
		grep -rlIE --exclude='*.*' '^#!.*(perl|python)' $directory || true
	done
}

# shellcheck disable=SC2046 # a list of words
[ $# -gt 0 ] || set -- $(all_sources | grep -vxFf tests/lint/exempt.txt | sort)
perl_files=''
for file; do
	if is_perl "$file"; then
		perl_files="$perl_files $file"
	elif ! output=$(lint "$file" 2>&1); then
		printf '%s\n' "$output" "in $file"
		status=1
	fi
done
# shellcheck disable=SC2086 # a list of words
lint_perl $perl_files
exit $status
