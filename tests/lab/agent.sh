# shellcheck shell=bash disable=SC2154 # the variables of common.sh
# Call the tools of `opsdeck agent mcp` as luna, and count what that costs. Source it after common.sh.

calls=0 bytes=0
# try_tool NAME ARGUMENTS: the answer is in $said. False for a tool error.
try_tool()
{
	local rc=0
	said=$("$lab_dir/../tools/mcp-call" "$1" "$2" ssh -T -F "$ssh_config" "${as_options[@]}" luna@bastion opsdeck agent mcp) || rc=$?
	printf -- '--- %s %s\n%s\n' "$1" "$2" "$said" | tee -a "$tmp/answers"
	((rc < 2)) || fail "$1 broke a promise"
	calls=$((calls + 1)) bytes=$((bytes + $(wc -c <<<"$said")))
	return $rc
}
tool() { try_tool "$@" || fail "$1: $said"; }
