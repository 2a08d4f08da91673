#!/bin/sh
# The dependents of a project's containers, for compose.sh; see dependents.sh. One that belongs to another project is
# examined and recreated by phases of its own, with the files of that project.

# in_namespaces_of 'SERVICE...': print the containers that live in a namespace of these, also by way of another.
in_namespaces_of() {
	project_dependents | awk -v shared=" $(names "$1") " '
		$1 == "namespace" { user[++n] = $2; provider[n] = $3 }
		END {
			for (i = 1; i <= n; i++)
				if (index(shared, " " provider[i] " ") && !index(shared, " " user[i] " ")) {
					shared = shared user[i] " "
					print user[i]
					i = 0
				}
		}'
}

# sharers 'SERVICE...': print the project's other services that live in a namespace of these.
sharers() {
	in_namespaces_of "$1" | services_of
}

# Print the services of the containers on standard input, if they belong to the project.
services_of() {
	local wanted
	wanted=$(xargs)
	containers | awk -v wanted=" $wanted " 'index(wanted, " " $2 " ") { print $1 }' | uniq
}

# Print the dependents of all of the project's containers, since a copy of the data restarts them all.
# shellcheck disable=SC2046,SC2154 # a list of words; list_containers_once sets the variables
project_dependents() {
	if [ -n "${is_listed-}" ]; then
		print_lines "$listed_dependents"
	else
		dependents_of $(names)
	fi
}

# in_project_of CONTAINER PHASE: run this phase for the container's service, in its own project.
# shellcheck disable=SC2034 # run_phase reads these variables
in_project_of() {
	local dir="$dir" state='' earlier='' words directory service project
	directory=$(fact_of "$1" "$(label project.working_dir)") service=$(fact_of "$1" "$(label service)")
	project=$(fact_of "$1" "$(label project)")
	# Any container inherits the labels of its image.
	if [ -z "$directory" ] || ! among "$(object=$directory p_project='' listed_ids='' is_listed='' names "$service")" "$1"; then
		refuse sharer-outside-compose container="$1"
	fi
	# Labels are not to be trusted.
	check_step compose up "$directory" "services=$service" "project=$project" || exit
	words="compose up $directory services=$service project=$project"
	if [ -d "$dir" ]; then
		dir=$(mktemp -d "$dir/other.XXXXXX")
	fi
	run_phase "$2" 0 || exit
}

# reconnect USER: for mend_dependents.
reconnect() {
	in_project_of "$1" reconnect
}

# check_sharers 'SERVICE...': refuse unless the containers of others in their namespaces can be recreated without a loss.
check_sharers() {
	local user
	for user in $(in_namespaces_of "$1" | omit "$(names)"); do
		in_project_of "$user" examine
	done
}

# ---- phases

# Refuse unless the containers of $services can be recreated as they are.
# shellcheck disable=SC2046,SC2034 # a list of words; losses.sh reads $lost
do_examine() {
	local lost options
	! is_barred "$object" || refuse dependent-barred project="$object"
	list_containers_once
	check_project
	options=$(old_options)
	may_use "$options" || refuse dependent-untrusted project="$object" why="$distrust"
	find_losses "$options" $(names "$services")
	refuse_first "$(explain_losses)"
}

# Recreate them with the images that they have.
# shellcheck disable=SC2046,SC2034 # lists of words; losses.sh reads $lost
do_reconnect() {
	local lost
	if [ ! -e "$dir/before" ]; then
		check_project
		containers >"$dir/before"
		each '{{range .Mounts}}{{println .Source}}{{end}}' >"$dir/mounts"
		old_options >"$options_file"
	fi
	need_trusted_files
	lend_old_tags
	find_home "$services"
	note_paths $(names "$services")
	lost=$(losses $(names "$services"))
	save_losses
	# It is too late to refuse, but the new containers have the same images, and can take any file.
	stop_writing $(names "$services")
	lost=$(echo "$lost" | sed '/^data/{p;s/^data/state/;}')
	save_losses
	create_services "$services" --force-recreate $(old_scale "$services")
}
