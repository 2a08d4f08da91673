#!/bin/sh
# How a project differs from its files, for compose.sh. The check compose-drift gets this through opsdeck-images.

# Print "SERVICE IMAGE" for the services in $compose_config that name an image.
configured_images() {
	printf '%s\n' "$compose_config" | awk -F '"' '/^    "/ { service = $2 } /^      "image": / { print service, $4 }'
}

# Print the services in $compose_config, except those that are scaled to nothing.
configured_services() {
	printf '%s\n' "$compose_config" | awk -F '"' '
		/^  "/ { section = $2 }
		section == "services" && /^    "/ { wanted[service = $2] }
		section == "services" && /^(      "scale"|        "replicas"): 0,?$/ { delete wanted[service] }
		END { for (service in wanted) print service }' | sort
}

# Print "file PATH" for each file that Compose reads, "missing SERVICE", and the lines "differs" and "orphan" of `losses`.
# shellcheck disable=SC2046,SC2154 # a list of words; try_compose sets the variables
print_drift() {
	local options
	options=$(options)
	# Compose reads an override file by itself only if it is given no list of files.
	[ "$(labelled config_files | wc -l)" = 1 ] || options=$(old_options)
	may_use "$options" || refuse "$distrust"
	printf '%s\n' "$compose_files" | sed 's/^/file /'
	[ -z "$compose_lacks_variable" ] || refuse variable-unset
	# A job's container may have been pruned, so a service is missing only if the files are newer than the project.
	if has_pending_edits; then
		configured_services | omit "$(containers | cut -d ' ' -f 1 | xargs)" | sed 's/^/missing /'
	fi
	if [ -n "$(containers | omit "$(configured_services | xargs)")" ]; then
		may_use "$options$newline--profile=*" || refuse "$distrust"
		printf '%s\n' "$compose_files" | sed 's/^/file /'
	fi
	{ configured_images && containers; } | sed -E 's/:latest( |$)/\1/' |
		awk 'NF == 2 { image[$1] = $2 } NF > 2 && $1 in image && image[$1] != $4 { print "differs", $2, "image" }'
	listing=compare losses $(names)
}
