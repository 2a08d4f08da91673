#!/bin/sh
# Runs shellcheck over every script of the project; skipped where it is not installed.
# Shell inside YAML would escape it, and so is an error.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"
shipped='checks data demo examples src steps'
status=0

phase='^(shared|state|content|show|save|apply|healthy|validate|undo|settle):'
inline="\\b(ba|da|a)?sh[\"']?[, ]+[\"']?-[a-z]*c\\b|^ *- +(/usr)?/bin/(ba|da|a)?sh\$"
# shellcheck disable=SC2086 # a list of words
if {
	find $shipped -path '*steps/*.yml' -exec grep -HnE "$phase" {} + || true
	grep -rnE --include='*.yml' --exclude=samples.yml --exclude-dir=samples --exclude-dir=expected "$inline" $shipped
} 2>/dev/null | grep .; then
	echo "move this shell code to a .sh file"
	exit 1
fi

command -v shellcheck >/dev/null 2>&1 || { echo "skipped: shellcheck is not installed"; exit 77; }

# check_part FILE CODE: check a script that opsdeck runs after other code. CODE stands for that, and
# replaces the first line, so a variable that neither sets is still an error.
# SC3043 forbids `local`, which dash and BusyBox ash have.
check_part() {
	if ! sed "1c $2" "$1" | shellcheck -x -s sh -e SC3043 -; then
		echo "in $1"
		status=1
	fi
}

# Print the params of a kind as variables, and the command that reads its library.
# shellcheck disable=SC2016 # code for shellcheck
context_of() {
	sed -n -e '/^params:/,/^[a-z]/s/^  \([a-z]*\):.*/export p_\1="$1";/p' \
		-e '/^include: /{ s/^include: //; s/[][,]//g; s|[a-z][a-z_]*|. steps/&.sh;|gp; }' "${1%.sh}.yml" 2>/dev/null | tr '\n' ' '
}

# ShellCheck analyses a library again for each script that reads it, which takes ten times as long as a story of the
# lab itself. So a story only gets the names of the variables that the libraries set.
lab_variables=$(grep -shv 'local ' --exclude='test_*' tests/lab/*.sh tests/tools/*.sh |
	grep -oE '(^|\s)[a-z_]+=' | tr -d = | sort -u | xargs)
check_story() {
	if ! sed "1c set -e; export $lab_variables" "$1" | shellcheck -s bash -e SC1091 -; then
		echo "in $1"
		status=1
	fi
}

# shellcheck disable=SC2016 # code for shellcheck
runner=$(printf ' %s="$1"' phase kind verb object object_word state earlier dir lib var own_dir now risk lockout distrust newline tab view no_links data_dir data_index copy_days \
	snapshot_index snapshot_days backup_user backup_env_file backup_password_file backup_program)
set --
# shellcheck disable=SC2086 # a list of words
for file in $({
	find $shipped -name '*.sh' || true
	grep -rlE '^#!/(bin|usr/bin)/(env )?(ba)?sh' quickstart .ci debian src tests
} 2>/dev/null | sort -u); do
	# shellcheck disable=SC2016 # code for shellcheck
	case $file in
	steps/volumes.sh) check_part "$file" "export$runner; $(context_of steps/compose.sh | sed 's/[.] .*//') . steps/datasets.sh" ;;
	steps/image_*.sh | steps/losses.sh | steps/compose_*)
		check_part "$file" "export$runner"' services="$1" options_file="$1" compose_config="$1" compose_files="$1" direct="$1" data_reserve_kib="$1";'" $(context_of steps/compose.sh | sed 's/[.] .*//')"
		;;
	steps/backup_*) check_part "$file" "export$runner"' path="$1" repository="$1" direct="$1" scratch="$1" root="$1";'" $(context_of steps/backup.sh | sed 's/[.] .*//')" ;;
	steps/checkout_resolve.sh) check_part "$file" "export$runner"' scratch="$1" root="$1"' ;;
	steps/parts.sh) check_part "$file" "export$runner"' direct="$1" p_media="$1"' ;;
	steps/dependents.sh | steps/mounts.sh) check_part "$file" "export$runner"' engine="$1" phase_words="$1"' ;;
	steps/guest_*) check_part "$file" "export$runner"' tool="$1" configs="$1" config="$1";'" $(context_of steps/guest.sh | sed 's/[.] .*//')" ;;
	steps/package_*) check_part "$file" "export$runner"' names="$1" kept="$1" archives="$1" own_lists="$1" no_archives="$1" history_days="$1" p_update="$1"' ;;
	steps/services.sh) check_part "$file" "export$runner"' native="$1" p_offer="$1" p_update="$1"' ;;
	steps/consumers.sh) check_part "$file" "export$runner"' path="$1" p_stop="$1"' ;;
	steps/gains.sh | steps/cross_move.sh) check_part "$file" "export$runner"' path="$1" place="$1" direct="$1"' ;;
	steps/*) check_part "$file" "export$runner; $(context_of "$file")" ;;
	checks/*/detect.sh) check_part "$file" 'export command_script="$1" dump_name="$1" other_name="$1" line_break="$1"' ;;
	src/host/runner/settings.sh) tests/tools/runner-source | shellcheck -x -s sh - || { echo "in what tests/tools/runner-source prints"; status=1; } ;;
	src/host/runner/*) ;;
	tests/lab/test_*) check_story "$file" ;;
	*) set -- "$@" "$file" ;;
	esac
done
shellcheck -x -e SC3043 "$@"

# ShellCheck does not follow `load`, so it cannot tell which variables are set or used; the cases run with `set -u`.
# Nor does it know that they run with `set -e` (SC2103, SC2164) and share no variables (SC2030, SC2031).
# SC2001 would replace sed with the syntax of bash.
if [ -d tests/tools ]; then
	shellcheck -e SC1091,SC2001,SC2030,SC2031,SC2034,SC2103,SC2154,SC2164,SC3043 tests/*/*.bats tests/tools/*.sh
fi
exit $status
