#!/bin/sh
# Asks Docker for the projects that run, and for their files.
command -v docker >/dev/null || exit 0

labelled() {
	timeout 20 docker ps "$@" --filter label=com.docker.compose.project | grep . | sort -u | head -n 64
}

# watch_resolved FILE: offer the file under its real path, unless another account can choose that path.
# shellcheck disable=SC2154 # is_trusted sets the variables
watch_resolved() {
	local directory="${1%/*}/" real
	# Resolve only the directory: by now, its owner may have made the file a link to any other.
	real=$(readlink -f "$directory")
	# Below a directory that another account controls, a link could lead to root's secrets.
	if is_trusted "$directory" || [ "$real/" = "$(printf %s "$untrusted/$unresolved" | tr -s /)" ]; then
		watch "${real%/}/${1##*/}"
	else
		note "$1 is left out: another account can change a link in its path"
	fi
}

labelled -a --format '{{.Label "com.docker.compose.project.config_files"}}' | tr , '\n' | while read -r file; do
	case ${file##*/} in
	*compose*.y*ml) ;;
	*) continue ;;
	esac
	for path in "$file" "${file%/*}/.env"; do
		if [ "${path#/}" != "$path" ] && [ -f "$path" ] && [ ! -h "$path" ]; then
			watch_resolved "$path"
		fi
	done
done

timeout 20 docker compose version >/dev/null || exit 0
for project in $(labelled --format '{{.Label "com.docker.compose.project"}}'); do
	item compose_projects "$project"
done
# The top directory that has the most projects.
top=$(labelled -a --format '{{.Label "com.docker.compose.project.working_dir"}}' | cut -d/ -f1-2 | uniq -c | sort -rn |
	awk 'NR == 1 { print $2 }')
if [ -d "$top" ] && [ "$top" != /srv ]; then
	param env_dir "$top"
fi
