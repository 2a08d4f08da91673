# shellcheck shell=sh disable=SC2154 # survey.c sets $functions
# Runs the scripts with which checks detect software. No script can use up the time of the others, or
# that of the enrolment's login.
end=$(($(date +%s) + 80))

# run CHECK SCRIPT
run() {
	echo "opsdeck:check $1"
	if [ "$(date +%s)" -lt "$end" ]; then
		timeout 30 sh -c "$functions$2" 2>/dev/null
		case $? in
		124 | 143) ;; # ended by the timeout of coreutils, or of BusyBox
		*) return 0 ;;
		esac
	fi
	echo 'opsdeck:note the search took too long, and is incomplete'
}
