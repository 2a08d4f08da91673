#!/bin/sh
# Asks Docker for the projects that run, and for their files.
command -v docker >/dev/null || exit 0
labelled() { timeout 20 docker ps "$@" --filter label=com.docker.compose.project | grep . | sort -u | head -n 64; }

labelled -a --format '{{.Label "com.docker.compose.project.config_files"}}' | tr , '\n' | while read -r file; do
	case ${file##*/} in *compose*.y*ml) ;; *) continue ;; esac
	for file in "$file" "${file%/*}/.env"; do
		if [ "${file#/}" != "$file" ] && [ -f "$file" ] && [ ! -h "$file" ]; then
			# Resolve only the directory: by now, its owner may have made the file a link to any other.
			watch "$(readlink -f "${file%/*}")/${file##*/}"
		fi
	done
done

timeout 20 docker compose version >/dev/null || exit 0
for project in $(labelled --format '{{.Label "com.docker.compose.project"}}'); do item compose_projects "$project"; done
# The top folder that has the most projects.
top=$(labelled -a --format '{{.Label "com.docker.compose.project.working_dir"}}' | cut -d/ -f1-2 | uniq -c | sort -rn |
	awk 'NR == 1 { print $2 }')
[ ! -d "$top" ] || [ "$top" = /srv ] || param env_dir "$top"
