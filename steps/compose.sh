#!/bin/sh
# The phases of compose.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`, after the libraries that compose.yml includes.

p_engine=docker
choose_engine
services=$(echo "$p_services" | tr , ' ')
options_file=$dir/options
# The directory of a move or a recovery has %20 for a blank.
object_word=$object
! among 'send receive leave start' "$verb" || object=$(echo "$object" | sed 's/%20/ /g')

# label KEY: print the template for one of Compose's labels.
label() {
	echo "{{index .Config.Labels \"com.docker.compose.$1\"}}"
}

# True if the phase touches only the services that it names. Then other projects may have the same directory or name.
is_selective() {
	is_update || among 'examine reconnect' "${phase-}"
}

# Print the project's containers, but not those of `compose run`.
container_ids() {
	if [ -n "${listed_ids-}" ]; then
		echo "$listed_ids"
	elif [ -n "$p_project" ] && is_selective; then
		docker ps -aq -f "label=com.docker.compose.project.working_dir=$object" -f label=com.docker.compose.oneoff=False -f "label=com.docker.compose.project=$p_project"
	else
		docker ps -aq -f "label=com.docker.compose.project.working_dir=$object" -f label=com.docker.compose.oneoff=False
	fi
}

# A phase that changes nothing calls this first, which saves it dozens of calls of Docker.
list_containers_once() {
	listed_ids=$(container_ids 2>/dev/null) || true
	listed_containers=$(containers) || true
	listed_files=$(labelled config_files) listed_env=$(labelled environment_file)
	listed_dependents=$(project_dependents)
	is_listed=yes
}

print_lines() {
	[ -z "$1" ] || printf '%s\n' "$1"
}

# each FORMAT: describe the project's containers.
each() {
	container_ids | xargs -r docker container inspect -f "$1" | sort -u
}

# A container inherits the labels of its image. Print one whose image chooses the project's directory or
# files in this way, or whose labels are not safe to use as words.
forged() {
	local quoted key labelled
	quoted=$(for key in project service project.config_files project.environment_file; do
		label $key
	done | sed 's/}}/ | printf "%q"&/')
	# shellcheck disable=SC2086,SC2116 # a list of words; echo joins them
	each "{{slice .Name 1}} $(echo $quoted)" | grep -Evx '\S+( "[A-Za-z0-9_.][A-Za-z0-9_.-]*"){2}( "[^\"]*"){2}' | cut -d ' ' -f 1
	labelled=$(each '{{.Image}}' | xargs -r docker image inspect -f '{{.Id}} {{json .Config}}' 2>/dev/null |
		grep -E '"com[.]docker[.]compose[.]project[.](working_dir|config_files|environment_file)":"[^"]' | cut -d ' ' -f 1)
	if [ -n "$labelled" ]; then
		each '{{slice .Name 1}} {{.Image}}' | grep -F "$labelled" | cut -d ' ' -f 1
	fi
}

# Print "SERVICE CONTAINER STATUS IMAGE ID" for each container of the project.
containers() {
	if [ -n "${is_listed-}" ]; then
		print_lines "$listed_containers"
	else
		each "$(label service) {{slice .Name 1}} {{.State.Status}} {{.Config.Image}} {{.Image}}"
	fi
}

# Reduce the output of `containers` to the IDs of the images.
image_ids() {
	sed -n 's/.* sha256:\([0-9a-f]*\)$/\1/p'
}

# pick 'SERVICE...': filter the output of `containers` by service. An empty list selects all.
pick() {
	awk -v names="$1" 'names == "" || index(" " names " ", " " $1 " ")'
}

# omit 'SERVICE...': the opposite of pick. An empty list drops none.
omit() {
	awk -v names="$1" '!index(" " names " ", " " $1 " ")'
}

# names ['SERVICE...']: print the names of their containers.
names() {
	containers | pick "${1-}" | cut -d ' ' -f 2 | xargs
}

# labelled KEY: the paths that the project's containers were started with, one on each line. Their lists differ
# if a file was added since, or if each file was started by itself. The longest list decides the order.
labelled() {
	case ${is_listed-}:$1 in
	yes:config_files) print_lines "$listed_files" ;;
	yes:environment_file) print_lines "$listed_env" ;;
	*) each "$(label "project.$1")" | awk -F , '{ print NF, $0 }' | sort -s -k 1,1nr | cut -d ' ' -f 2- | tr , '\n' | awk 'NF && !seen[$0]++' ;;
	esac
}

# in_dir TEST...: find files in the project's directory. The caller may set $reader to as_nobody.
# A name with a line break could pass for the description of another file.
in_dir() {
	${reader-} find "$object" -mindepth 1 -maxdepth 1 ! -type d ! -name '*[[:cntrl:]]*' "$@" 2>/dev/null || true
}

need_usual_file() {
	[ ! -h "$object" ] || refuse behind-link
	if [ -z "$(echo "$p_files" | tr -d ,)$(in_dir -name 'compose.y*ml' -o -name 'docker-compose.y*ml')" ]; then
		refuse no-compose-file
	fi
}

# Print when the newest container was created.
made() {
	each '{{.Created}}' | tail -n 1
}

# Print the paths of the files that the step names, or else of those that Compose looks for.
named_files() {
	local usual
	usual=$(printf '%s,' compose.yaml compose.yml docker-compose.yaml docker-compose.yml)
	echo "${p_files:-$usual$(echo "$usual" | sed 's/compose/&.override/g')},${p_env:-.env}" | tr , '\n' |
		awk -v directory="$object" '/./ { print (/^\// ? "" : directory "/") $0 }'
}

without_dir() {
	awk -v directory="$object/" '{ print index($0, directory) == 1 ? substr($0, length(directory) + 1) : $0 }' | paste -sd ' '
}

# True if root may list the project's directory: it has containers, or the boundary names it.
is_known() {
	# A link could lead to a directory that the boundary does not name.
	[ "$(readlink -f "$object")" = "$object" ] || return 1
	[ -n "$(containers)" ] || may_read "$object/compose.yaml" || has_line compose up "$object" ''
}

# Print "OWNER GROUP MODE PATH ..." for the project's files, which are not read. Root follows only
# the links that it has started the project with: any other link would reveal facts about its
# target.
describe_files() (
	format='%U %G %A %n %i %s %z'
	if ! is_known; then
		reader=as_nobody
	fi
	in_dir \( -name '*.y*ml' -o -name '*.env' \) -exec stat -c "$format" {} +
	# shellcheck disable=SC2046 # a list of words
	as_nobody stat -Lc "$format" $(named_files) 2>/dev/null || true
	{ labelled config_files && labelled environment_file; } | grep . | xargs -r -d '\n' stat -Lc "$format" -- 2>/dev/null || true
)

# is_described PATH: true if a change to this file changes what describe_files prints.
is_described() {
	if is_in_new_directory "$1"; then
		return 0
	fi
	case ${1#"$object"/} in
	*/*) ;;
	*.y*ml | *.env)
		if is_known && [ ! -h "$1" ]; then
			return 0
		fi
		;;
	esac
	if { labelled config_files && labelled environment_file; } | grep -qxF "$1"; then
		return 0
	fi
	set -- "$1" -e
	until as_nobody test -e "$1" -o -h "$1"; do
		set -- "$(dirname "$1")" -x
	done
	as_nobody test "$2" "$1"
}

show_files() {
	local present file
	present=$(describe_files | cut -d ' ' -f 4 | sort -u | grep -Fx "$(named_files)") || true
	if [ -n "$(old container)" ] && [ -z "$p_files$p_env" ]; then
		for file in $(echo "$present" | grep '[.]override[.]y' | grep -vxF "$(labelled config_files)"); do
			if options | grep -qxF -- "--file=$file"; then
				fact new-override file="${file##*/}"
			else
				fact unused-override file="${file##*/}"
			fi
		done
		if is_known; then
			return 0
		fi
	elif [ -n "$present" ]; then
		fact unseen-files files="$(echo "$present" | without_dir)"
	fi
	for file in $(named_files); do
		if ! is_described "$file"; then
			fact closed-directory
			break
		fi
	done
}

# Print the options for Compose, one on each line. An override file may have been added or removed
# since the project was started.
options() {
	local used file
	echo "${p_project:-$(each "$(label project)")}" | sed -n 's/^./--project-name=&/p'
	echo "${p_env:-$(labelled environment_file)}" | tr , '\n' | sed -n 's/^./--env-file=&/p'
	used=$(echo "${p_files:-$(labelled config_files)}" | tr , '\n')
	if [ -n "$used" ] && [ -z "$p_files" ]; then
		used=$({
			echo "$used" | while read -r file; do
				if [ -e "$file" ]; then
					echo "$file"
				fi
			done
			in_dir -newermt "$(made)" | grep -Fx "$(named_files | grep '[.]override[.]y')" || true
		} | awk '!seen[$0]++')
	fi
	echo "$used" | sed -n 's/^./--file=&/p'
}

# Print the options that the project was started with.
old_options() {
	each "--project-name=$(label project)"
	labelled environment_file | sed -n 's/^./--env-file=&/p'
	labelled config_files | sed 's/^/--file=/'
}

# A `never` line overrides a `may` line for the project. Without the latter, the step needs a permit.
refuse_barred() {
	local name
	has_line compose "$verb" "$object" '' || return 0
	for name; do
		! is_barred "$name" || refuse name-barred name="$name"
	done
}

# may_use OPTIONS [VIEWER]: try_compose for the project. Refuse if it reads a barred file.
may_use() {
	local status=0 IFS="$newline"
	# shellcheck disable=SC2086 # a list of lines
	try_compose /dev/null "${2-}" "$object" $1 || status=$?
	# shellcheck disable=SC2086,SC2154 # a list of lines, from try_compose
	set -- $compose_files
	unset IFS
	refuse_barred "$@"
	return $status
}

# refuse_shared_name NAME: Compose identifies a project by its name, and would replace or remove the
# containers of another directory, which no review has shown.
refuse_shared_name() {
	set -- -aq -f "label=com.docker.compose.project=$1"
	if [ "$(docker ps "$@" | sort)" != "$(docker ps "$@" -f "label=com.docker.compose.project.working_dir=$object" | sort)" ] &&
		{ ! is_selective || shares_a_service "$2" "$3"; }; then
		refuse name-taken
	fi
}

# Build the trusted view for the project. A phase calls this before any other use of Compose.
need_trusted_files() {
	need_namespace
	# Without a compose file here, Compose would search the parent directories.
	if ! grep -q '^--file=.' "$options_file"; then
		need_usual_file
	fi
	open_view
	# shellcheck disable=SC2034 # for add_file
	on_file=refuse_barred
	fill_view compose_once config || refuse_failure config
	refuse_shared_name "$(sed -n 's/^name: //p' "$view.out" | tr -d '"')"
}

compose_once() {
	local IFS="$newline"
	# shellcheck disable=SC2046 # a list of lines
	compose_in_view "$object" $(cat "$options_file") "$@"
}

# Add a path to the view if it is trusted. Compose also accesses mounted data, which can belong to
# anybody, and is left out.
add_if_trusted() {
	(add_to_view "$1") 2>>"$view.refused" || true
}

# Run Compose in the trusted view, and leave its output in $view.out and $view.err. Further files are
# added or refused only if it fails without them.
attempt_compose() {
	until compose_once "$@"; do
		grep -qi 'too many levels of symbolic links' "$view.err" || return 1
		if ! add_used add_if_trusted; then
			[ -s "$view.refused" ] || return 1
			refuse "$(sed 's/^refused: //' "$view.refused" | paste -sd ';')"
		fi
	done
}

# The same, but print the output or refuse. A pipeline would ignore the refusal, so read $view.out instead.
compose() {
	attempt_compose "$@" || refuse_failure "$1"
	cat "$view.out"
}

# refuse_failure SUBCOMMAND: Compose and the daemon may quote a secret, so only well-known words leave the host.
refuse_failure() {
	local said
	said=$(grep -Eo -e 'port is already allocated|(address|is) already in use( by container)?|no space left on device' \
		-e 'permission denied|no such file or directory|not a directory|is unhealthy' "$view.err" | tail -n 1)
	[ -z "$said" ] || refuse_quietly "$view.err" "$(fact compose-failed-with command="$1" reason="$said")"
	refuse_quietly "$view.err" "$(fact compose-failed command="$1")"
}

# refuse_quietly FILE FACT: the file may contain secrets, so say only where it is.
refuse_quietly() {
	mv "$1" "$dir/$phase.failure"
	refuse failed-quietly what="$2" how="$(how_to_read "$phase.failure")"
}

# find_home SERVICE...: set $home to what ~ stood for when the project was started. Another would give
# it empty directories in place of its data.
find_home() {
	local each
	home=$dir/home
	ln -sfn "$HOME" "$home"
	compose config "$@" >/dev/null
	sed -n "s|/*\$||; s|^ *source: $home||p" "$view.out" >"$dir/below"
	home=$HOME
	[ -s "$dir/below" ] || return 0
	home=$(getent passwd | cut -d : -f 6 | sort -u | while read -r each; do
		if awk -v home="$each" '{ print home $0 }' "$dir/below" | grep -qxFf "$dir/mounts"; then
			echo "$each"
		fi
	done)
	[ "$(echo "$home" | grep -c .)" = 1 ] || refuse unknown-home
}

# Print those services on standard input that the compose files define.
known() {
	compose --profile '*' config --services >"$dir/known" || return
	sort -u | grep -Fxf "$dir/known" | xargs
}

# had 0|1: print the services of this step that were stopped (0) or running (1) before it.
had() {
	pick "$services" <"$dir/before" | awk -v up="$1" '($3 == "running" || $3 == "restarting") == up { print $1 }' | known
}

# Print "CONTAINER VOLUME" for the volumes that have only a random name.
unnamed_volumes() {
	each '{{range .Mounts}}{{slice $.Name 1}} {{.Name}}{{println}}{{end}}' | grep -E ' [0-9a-f]{64}$' || true
}

settings() {
	each "{{slice .Name 1}} $(label config-hash)"
}

# upgraded 'SERVICE...': print those that would get a new image, by the configuration in $view.out.
upgraded() {
	local service image
	configured images "$1" | while read -r service image; do
		if ! ran_before "$service" "sha256:$(image_id "$image")"; then
			echo "$service"
		fi
	done
}

# steps_with NAME: print the directories of the job's steps for this project that have such a file.
steps_with() {
	local number=1 type directory
	while [ -d "${dir%/*}/$number" ]; do
		read -r type _ directory _ <"${dir%/*}/$number/words"
		if [ "$type $directory" = "compose $object_word" ] && [ -e "${dir%/*}/$number/$1" ]; then
			echo "${dir%/*}/$number"
		fi
		number=$((number + 1))
	done
}

# restore_tags FILE: it has lines "ID NAME", or does not exist.
restore_tags() {
	grep -s . "$1" | xargs -r -L 1 docker tag
}

# Compose selects images by tag, and a tag may have moved. So until the phase ends, point each tag at
# the image that was running.
lend_old_tags() {
	local image id present
	trap 'restore_tags "$dir/lent"' EXIT
	: >>"$dir/lent"
	pick "$services" <"$dir/before" | while read -r _ _ _ image id; do
		present=$(image_id "$image")
		if [ "sha256:$present" = "$id" ]; then
			continue
		fi
		if [ -n "$present" ] && ! grep -qF " $image" "$dir/lent"; then
			echo "$present $image" >>"$dir/lent"
		fi
		docker tag "$id" "$image"
	done
}

# A project that was taken down has no labels. This file has "NAME FILES [ENV_FILES]" if it needs other than the usual options.
last_options_file() {
	echo "$(last_mounts_file).options"
}

remember_options() {
	local name files env
	name=$(each "$(label project)") files=$(labelled config_files | paste -sd ,) env=$(labelled environment_file | paste -sd ,)
	rm -f "$(last_options_file)"
	if [ "$name$env" != "${object##*/}" ] || labelled config_files | grep -qvxF "$(named_files)"; then
		echo "$name $files $env" | grep -Ex '[!-~]+ [!-~]+ [!-~]*' >"$(last_options_file)" || true
	fi
}

# all_exist PATH,...
all_exist() {
	echo "$1" | tr , '\n' | grep . | xargs -r -d '\n' ls >/dev/null 2>&1
}

# Unless the step has options of its own, it starts such a project under its last name, which its volumes have. It also gets
# its last files, while those exist.
recall_options() {
	[ "$verb$p_project$p_files$p_env" = up ] && [ -s "$(last_options_file)" ] && [ -z "$(container_ids)" ] || return 0
	read -r p_project p_files p_env <"$(last_options_file)"
	all_exist "$p_files" || p_files=''
	all_exist "$p_env" || p_env=''
	is_recalled=yes
}

# ---- phases

# True for the verbs that take a project from one host to another. Each has functions such as send_state.
is_relocating() {
	among 'send receive leave start' "$verb"
}

# Print "data TYPE TIME KIB" for the data set that the step names.
data_state() {
	local type time kib project='' advice=''
	if [ -e "$data_index/$p_data/about" ]; then
		read -r _ type time kib _ project <"$data_index/$p_data/about"
	fi
	if [ "$verb" != discard ]; then
		advice=$(fact without-data)
	fi
	if [ "$project" != "$object" ] || [ "$type" = used ] || ! among 'discard:* *:copy *:aside' "$verb:$type"; then
		refuse unknown-data-set days="$copy_days" advice="$advice"
	fi
	echo "data $type $time $kib"
}

# Refuse a project that root cannot safely run Compose for.
check_project() {
	local forged project
	# Labels become arguments of Compose, which runs as root.
	forged=$(forged | head -n 1)
	[ -z "$forged" ] || refuse forged-labels container="$forged"
	# shellcheck disable=SC2046 # a list of words
	refuse_barred $(each '{{slice .Name 1}}')
	project=$(each "$(label project)")
	case $project in
	'') ;;
	*"$newline"*) refuse several-projects projects="$(echo "$project" | xargs)" ;;
	"${p_project:-$project}") refuse_shared_name "$project" ;;
	*) refuse other-project project="$project" ;;
	esac
}

do_state() {
	local image sharers
	docker compose version >/dev/null 2>&1 || refuse no-compose
	! is_barred "$object" || refuse directory-barred
	if is_relocating; then
		"${verb}_state"
		return
	elif [ "$verb" = discard ]; then
		data_state
		return
	elif [ -n "$p_data" ]; then
		data_state
	fi
	recall_options
	[ -z "${is_recalled-}" ] || echo "recalled $p_project $p_files $p_env"
	list_containers_once
	check_project
	if [ "$verb" != up ] && [ -z "$(containers)" ]; then
		refuse no-project
	fi
	# A container loses its network if the one that provides it is replaced.
	if [ -n "$services" ] && [ -n "$(names "$services")" ] && sharers=$(sharers "$services") && [ -n "$sharers" ]; then
		refuse shared-network services="$(echo "$sharers" | xargs)"
	fi
	containers | cut -d ' ' -f 1,2,4,5 | sed 's/^/container /'
	is_update || echo "files $(describe_files | sort | keyed_sum)"
	others_among "$(project_dependents)" "$(names)"
	if [ "$verb" != down ]; then
		size_state
	fi
	if is_update; then
		update_state
	elif [ -n "$p_from$p_to$p_in$p_push" ]; then
		refuse update-only-params
	fi
	for image in $(echo "$p_images" | tr , ' '); do
		if [ -z "$(image_id "$image")" ]; then
			bind_image "$image"
		fi
	done
}

# This file has the time at which the last successful `up` of the whole project began. That may have replaced no container.
last_up_file() {
	echo "$(last_mounts_file).up"
}

has_pending_edits() {
	set -- -newerct "$(made)"
	if [ -e "$(last_up_file)" ]; then
		set -- "$@" -cnewer "$(last_up_file)"
	fi
	[ -n "$(in_dir \( -name '*compose*.y*ml' -o -name .env \) "$@")" ]
}

show_pending_edits() {
	if has_pending_edits; then
		fact pending-edits
		if [ "$verb" = up ]; then
			fact pending-image
		fi
	fi
}

# show_replaced OPTIONS: say what `up` changes beside the edits of earlier steps. Call may_use with these options first.
show_replaced() {
	local lost image
	# shellcheck disable=SC2046 # a list of words
	find_losses "$1" $(names "$services")
	if may_lose_files; then
		show_losses files-must-be-copied
	else
		show_losses files-stop-step
	fi
	lost_as orphan | cut -d ' ' -f 1 | facts orphan container
	[ -z "$earlier" ] || return 0
	for image in $(missing_images); do
		refuse image-missing image="$image"
	done
}

# Print the images of the step's services in $compose_config that the host neither has nor pulls. The project's
# containers show their names anyway, but a variable could make a secret into the name of another repository.
missing_images() {
	local image
	configured_images | pick "$services" |
		while read -r _ image; do
			if [ -z "$(image_id "$image")" ] && ! among "$(old pull)" "$image" &&
				among "$(old container | cut -d ' ' -f 3 | sed 's/@.*//; s/:[^:/]*$//')" "$(repository_of "$image")"; then
				echo "$image"
			fi
		done
}

show_containers() {
	local container status image id
	# shellcheck disable=SC2030 # each loop has its own variables
	containers | pick "$services" | while read -r _ container status image id; do
		case $verb:$status in
		down:*) fact container-removed container="$container" status="$status" image="$image" ;;
		up:running) fact container-runs container="$container" image="$image" ;;
		*) fact container-started container="$container" status="$status" ;;
		esac
		if [ "$verb" != down ] && [ "sha256:$(image_id "$image")" != "$id" ]; then
			fact tag-moved container="$container" image="$image"
		fi
	done
	containers | pick "$services" | cut -d ' ' -f 1 | uniq -d | facts scaled service
	show_pending_edits
	if [ "$verb" != down ]; then
		# shellcheck disable=SC2046 # a list of words
		describe_containers $(containers | pick "$services" | awk '$3 == "running" { print $2 }') |
			awk '$4 == "unhealthy" { print $1 }' | facts unhealthy container
	fi
	unnamed_volumes | cut -d ' ' -f 1 | uniq | while read -r container; do
		fact unnamed-volume container="$container"
	done
}

show_data_set() {
	local type time kib
	read -r type time kib <<-END
		$(old data)
	END
	case $verb:$type in
	up:* | update:* | patch:*)
		fact data-goes-back time="$time"
		fact data-back-size time="$time" size="$(size_text "$kib")"
		;;
	*:aside) fact discard-former time="$time" size="$(size_text "$kib")" ;;
	*) fact discard-copy time="$time" size="$(size_text "$kib")" ;;
	esac
	originals "$p_data" | facts data-path path
}

# True if the step names an image that the project does not run, or follows an image step. Only
# `apply` can be sure of an upgrade, since it sees the files that the earlier steps have written.
expects_upgrade() {
	# shellcheck disable=SC2046 # a list of words
	is_update || among "$earlier" image || ! among "$(old container | cut -d ' ' -f 3)" $(echo "$p_images" | tr , ' ')
}

show_data() {
	local plan action source why
	if [ -n "$p_mounts" ]; then
		fact mounts-change
	fi
	if [ -n "$p_data" ]; then
		need_replaceable "$p_data"
		show_data_set
		data_plan "$(present_mounts)" | while IFS=$tab read -r action source why; do
			! among 'lack skip' "$action" || fact may-not-go-back source="$source" why="$why"
		done
		return
	fi
	plan=$(data_plan "$(present_mounts)")
	if expects_upgrade; then
		need_complete_copy "$plan"
	fi
	show_plan "$plan"
}

# show_rollback CODE
show_rollback() {
	if [ -n "$p_backup" ]; then
		fact no-complete-copy
	else
		fact "$1"
	fi
}

do_show() {
	local files env given lost accepted=none viewer=as_nobody
	if is_relocating; then
		"${verb}_show"
		return
	fi
	given=$p_services$p_stays$p_images$p_project$p_files$p_env$p_backup$p_media$p_mounts
	if [ "$verb" = down ] && [ -n "$given$p_data" ]; then
		refuse down-params
	elif [ "$verb" = discard ]; then
		[ -z "$given" ] || refuse discard-only-data
		refuse_mounts_in "$p_data"
		show_data_set
		fact data-deleted
		return
	fi
	recall_options
	case ${is_recalled-}:$p_files in
	yes:) fact named-as-before project="$p_project" ;;
	yes:*) fact started-as-before project="$p_project" files="$(echo "$p_files${p_env:+,$p_env}" | tr , '\n' | without_dir)" ;;
	esac
	list_containers_once
	need_dependents_allowed
	if [ "$verb" = down ]; then
		old dependent | facts dependent-may-stop container
	else
		show_dependents "$(project_dependents)"
	fi
	if is_update; then
		show_update
		return
	fi
	old pull | sed 's/^/add /'
	if [ "$verb" != down ]; then
		# Whoever proposes can name any path, and must not learn about protected
		# directories.
		if [ -z "$p_files$p_env" ] && is_known; then
			viewer=''
		fi
		given=$(options)
		# If Compose merely rejects the files, an earlier step may still write or fix them.
		if may_use "$given" "$viewer"; then
			accepted=$viewer$given
			show_replaced "$given"
		elif [ $? != 2 ]; then
			refuse "$distrust"
		fi
		show_files
		show_data
	else
		# shellcheck disable=SC2046 # a list of words
		lost=$(losses $(names) | grep '^data ' || true)
		show_losses files-lost
	fi
	if [ -z "$(old container)" ]; then
		if [ -z "$earlier" ] && as_nobody test -r "$object/"; then
			need_usual_file
		fi
		fact new-project
		if [ "$p_backup" != none ] && [ -z "$p_data" ]; then
			fact new-project-data
		fi
		show_rollback taken-down
		echo "revert down $object"
		return
	fi
	files=$(labelled config_files | paste -sd ,) env=$(labelled environment_file | paste -sd ,)
	if [ "$files$env" != "$object/compose.yaml" ]; then
		fact started-with files="$(echo "$files${env:+,$env}" | tr , '\n' | without_dir)"
	fi
	show_containers
	given=$(old_options)
	if [ "$given" != "$accepted" ] && ! may_use "$given"; then
		fact not-started-again why="$distrust"
		return
	fi
	show_rollback containers-back
	case $verb:$files$env in
	up:*) echo "revert up $object${p_services:+ services=$p_services}${p_stays:+ stays=$p_stays}" ;;
	*[!!-~]*) ;;
	*)
		echo "revert up $object services=$(each "$(label service)" | paste -sd ,) project=$(each "$(label project)") files=$files${env:+ env=$env}"
		;;
	esac
}

do_save() {
	local id dependents
	! among 'discard send receive' "$verb" || return 0
	recall_options
	present_mounts >"$dir/old-mounts"
	container_ids >"$dir/ids"
	containers >"$dir/before"
	for id in $(image_ids <"$dir/before"); do
		cancel_expiry "image.$id"
	done
	with_health healthy >"$dir/healthy"
	settings >"$dir/settings"
	unnamed_volumes >"$dir/volumes"
	each '{{range .Mounts}}{{println .Source}}{{end}}' >"$dir/mounts"
	need_dependents_allowed
	dependents=$(project_dependents)
	save_dependents "$dependents" "$(names)"
	options >"$dir/options"
	old_options >"$dir/old-options"
	if is_update; then
		cp "$dir/old-options" "$dir/options"
	fi
	# shellcheck disable=SC2046 # a list of words
	describe_containers $(pick "$services" <"$dir/before" | cut -d ' ' -f 2) |
		awk '$2 == "running" && $4 != "unhealthy" { print $1 }' >"$dir/well"
}

# Refuse if Compose has warned of an unset variable. Call this right after need_trusted_files.
check_variables() {
	if [ -s "$dir/before" ] && grep -q 'variable is not set' "$view.err"; then
		refuse_quietly "$view.err" "$(fact variable-unset)"
	fi
}

# future_containers SERVICE...: print the names that Compose can give to their first containers.
future_containers() {
	compose config "$@" >/dev/null
	awk -v services="$*" '
		/^    container_name: / { print $2 }
		/^name: / { for (i = split(services, list); i > 0; i--) print $2 "-" list[i] "-1" }' "$view.out" | tr -d '"'
}

# A later `up` compares its mounts with these. Volumes without a name are never attached again.
remember_mounts() {
	mkdir -p "$var/mounts"
	sed -E "/${tab}[0-9a-f]{64}$tab/d" "$dir/old-mounts" >"$(last_mounts_file)"
	remember_options
}

take_down() {
	remember_mounts
	if [ -n "${has_namespace-}" ] || may_use "$(cat "$options_file")"; then
		need_trusted_files
		: >"$dir/touched"
		compose --profile '*' down --remove-orphans >/dev/null
	else
		# With only a name, and outside the directory, Compose goes by labels and reads no file.
		: >"$dir/touched"
		docker compose --env-file /dev/null "$(grep '^--project-name=' "$dir/old-options")" down --remove-orphans >"$dir/compose" 2>&1 ||
			refuse_quietly "$dir/compose" "$(fact compose-failed command=down)"
	fi
	[ -z "$(containers)" ] || refuse containers-remain
}

# prepare_data 'SERVICE...': do what must be done with the data before these services start.
prepare_data() {
	local upgraded
	# shellcheck disable=SC2086 # a list of words
	compose config $1 >/dev/null
	future_mounts "$1" >"$dir/new-mounts"
	upgraded=$(upgraded "$1")
	if [ -z "$p_mounts" ]; then
		check_mounts "$1"
	fi
	if [ -n "$p_data" ]; then
		restore_data
	elif is_converting; then
		# The old server must take no row after the copy, not even after a boot.
		disable_restarts
		copy_data stop_old_servers
		return
	elif [ -n "$upgraded" ]; then
		copy_data
	fi
	start_again "$1"
	hold_if_uncopied
}

hold_if_uncopied() {
	if [ -n "$p_backup" ]; then
		hold_on_failure
	fi
}

# only_adds_services STEP: true if the project still has all the images that it had before this step,
# and no added service can write to the paths that the step has copied.
only_adds_services() {
	local service source writable path copied
	containers | cut -d ' ' -f 1,5 >"$dir/after"
	if [ ! -s "$1/before" ] || cut -d ' ' -f 1,5 "$1/before" | not_in "$dir/after" >/dev/null; then
		return 1
	fi
	present_mounts >"$dir/mounts-after" || return
	originals "$(cat "$1/previous")" >"$dir/copied" || return
	while IFS=$tab read -r service source _ writable; do
		if [ "$writable" = true ] && [ -z "$(pick "$service" <"$1/before")" ]; then
			path=$(path_of "$source")
			while IFS= read -r copied; do
				if is_within "$path" "$copied" || is_within "$copied" "$path"; then
					return 1
				fi
			done <"$dir/copied"
		fi
	done <"$dir/mounts-after"
}

# Print " removed=CONTAINER" for each container that is gone since the step began, and has no successor of its name.
print_removed() {
	cut -d ' ' -f 2 "$dir/before" | omit "$(names)" | sed 's/^/ removed=/' | tr -d '\n'
}

# For the server, print the params that a revert of this step needs, and the containers that it has removed.
print_result() {
	local previous params="${p_backup:+ backup=$p_backup}${p_media:+ media=$p_media}"
	previous=$(steps_with previous | sed -n 1p)
	if [ -n "$previous" ]; then
		if [ -z "$p_data" ] && only_adds_services "$previous"; then
			fact revert-keeps-data
		else
			fact revert-data data="$(cat "$previous/previous")"
			params="$params data=$(cat "$previous/previous")"
		fi
	fi
	if [ -n "$p_mounts" ] || present_mounts | grep 'true$' | not_in "$dir/old-mounts" >/dev/null; then
		params="$params mounts=change"
	fi
	if is_update; then
		params=$params$(cat "$dir/result")
	fi
	params=$params$(print_removed)
	if [ -n "$params" ]; then
		echo "result$params"
	fi
}

# Let the images that the project no longer has expire.
release_images() {
	local present id
	present=$(containers | image_ids)
	for id in $(image_ids <"$dir/before"); do
		if [ -n "$present" ] && ! among "$present" "$id"; then
			expire_if kept "image.$id"
		fi
	done
}

# need_images 'SERVICE...'
need_images() {
	local images image
	# shellcheck disable=SC2086 # a list of words
	images=$(compose config --images $1)
	for image in $images; do
		if [ -n "$(image_id "$image")" ]; then
			continue
		fi
		# Name the image only if no variable, and so no secret, is part of its name.
		echo "$image" >"$dir/image"
		if ! compose config --no-interpolate | grep -qF -- "image: $image"; then
			refuse_quietly "$dir/image" "$(fact variable-image-missing)"
		fi
		refuse image-missing image="$image"
	done
}

# keep_files 'SERVICE...' 'REPLACED_SERVICE...' CONTAINER...: refuse to replace these containers if files would be lost, and
# save the others. Set $leaving, $unsaved and $compose_config for stop_leaving.
# shellcheck disable=SC2086 # a list of words
keep_files() {
	local lost
	compose_config=$(compose config --format json $1)
	leaving=$(names "$2")
	shift 2
	note_paths $leaving
	lost=$(losses "$@")
	unsaved=$lost
	if is_update; then
		refuse_first "$(explain_losses)"
	fi
	refuse_first "$(explain_lost_files)"
	save_losses
}

# Set $replaced and $wanted to the services that `up` may replace, and those that it starts; $altered to those that it must replace.
# Compose leaves out the services of a profile unless they are named, even if they run.
# shellcheck disable=SC2086,SC2046 # lists of words
prepare_up() {
	local touched
	check_variables
	wanted=$services
	if [ -z "$wanted" ]; then
		wanted=$(compose config --services)
		wanted=$({ echo "$wanted" && had 1; } | xargs -n 1 | sort -u | xargs)
	fi
	replaced=$wanted
	find_home $wanted
	refuse_barred $(future_containers $wanted)
	pull_images
	need_images "$wanted"
	touched=$(touched_by --remove-orphans $wanted) || touched=$(names "$wanted")
	touched=$(echo "$touched" | services_of | omit "$(containers | omit "$wanted" | cut -d ' ' -f 1 | known)" | xargs)
	# Compose does not notice what `docker update` or `docker network connect` have changed.
	compose_config=$(compose config --format json $wanted)
	altered=$(losses $(names "$wanted"))
	altered=$(echo "$altered" | awk '$1 == "differs" { print $2 }' | services_of | omit "$touched" | xargs)
	touched=$touched${altered:+ $altered}
	if [ -n "$touched" ]; then
		check_sharers "$touched"
		keep_files "$wanted" "$touched" $(names "$touched $(sharers "$touched" | xargs)")
	fi
}

# shellcheck disable=SC2086,SC2046 # lists of words
do_apply() {
	local replaced wanted scale='' altered='' leaving='' unsaved='' compose_config
	if is_relocating; then
		"${verb}_apply"
		return
	elif [ "$verb" = down ]; then
		take_down
		echo "result$(print_removed)"
		return
	elif [ "$verb" = discard ]; then
		remove_data "$p_data"
		return
	fi
	need_trusted_files
	true >"$dir/began"
	if is_update; then
		prepare_update
		scale=$(old_scale "$replaced")
		set -- --force-recreate $scale
	else
		prepare_up
		set -- --remove-orphans
	fi
	prepare_data "$replaced"
	# A rollback recreates no container before this mark, and so keeps the files for which the step may refuse.
	stop_leaving
	record "$dir/touched" yes
	create_services "$replaced" "$@"
	[ -z "$altered" ] || create_services "$altered" --force-recreate
	convert_databases
	start_services "$wanted" $scale
	start_again
	record "$dir/started" yes
	await $(names "$wanted") $(restarted | grep -xFf "$dir/well")
	containers | pick "$wanted" | grep -q '^\S* \S* running' || is_update || refuse none-running
	if [ "$verb" = patch ]; then
		need_health_checks
	fi
	containers | pick "$wanted" | awk '{ print $2 ": " $3 ", " $4 }'
	if [ "$verb$p_services" = up ]; then
		mkdir -p "$var/mounts"
		touch -r "$dir/began" "$(last_up_file)"
	fi
	release_images
	print_result
}

do_stream() {
	"${verb}_stream"
}

do_keep() {
	local top
	if is_relocating; then
		"${verb}_keep"
	fi
	[ -s "$dir/commits" ] || return 0
	cut -d ' ' -f 2 "$dir/commits" | sort -u | while read -r top; do
		commit_edits "$top"
	done
}

# Print the names of the containers that the step has made, those in trouble first.
new_containers() {
	# shellcheck disable=SC2046 # a list of words
	describe_containers $(container_ids | not_in "$dir/ids") |
		awk '{ print ($2 == "running" && $4 != "unhealthy" && !$5), $1 }' | sort | cut -d ' ' -f 2
}

# Save the logs that a rollback would remove, and print their ends where the boundary allows it.
# shellcheck disable=SC1091,SC2034,SC2154 # inspect.sh reads $topic
do_evidence() {
	local container topic=container-log
	[ -e "$dir/touched" ] || return 0
	. "$lib/inspect.sh"
	mkdir -p "$var/logs"
	for container in $(new_containers); do
		docker logs --timestamps --tail 200 "$container" 2>&1 | tail -c 65536 >"$var/logs/$container.failed"
		if [ ! -s "$var/logs/$container.failed" ]; then
			continue
		elif has_topic "$container" && ! is_barred "$container"; then
			echo "$container:"
			tail -n 20 "$var/logs/$container.failed" | cut -d ' ' -f 2- | without_named_secrets
		else
			cp "$var/logs/$container.failed" "$dir/$container.failure"
			fact log-closed container="$container" how="$(how_to_read "$container.failure")"
		fi
		echo "$container" >>"$dir/logged"
	done
}

# For the server, print the containers that the step has added, and that its rollback removes.
print_undone() {
	containers | awk 'FILENAME != "-" { had[$2]; next } !($2 in had) { list = list " undone=" $2 }
		END { if (list) print "result" list }' "$dir/before" -
}

do_undo() {
	local container
	if is_relocating; then
		"${verb}_undo"
		return
	fi
	rm -f "$(last_up_file)"
	note_stopped_by_hand
	# shellcheck disable=SC2046 # a list of words
	save_newer_files $(container_ids | not_in "$dir/ids")
	undo_conversions
	undo_data
	report_later_rows
	if is_update; then
		undo_update
	fi
	if [ ! -e "$dir/touched" ]; then
		# The server then does not blame the new images.
		if [ -e "$dir/limited" ]; then echo "result limited"; else echo "result untried"; fi
		return
	fi
	report_uncopied
	print_undone
	if [ ! -s "$dir/before" ]; then
		need_trusted_files
		compose --profile '*' down >/dev/null
		fact down-again
	fi
	if [ -e "$dir/logged" ]; then
		facts log-saved container <"$dir/logged"
	fi
	# Compose makes a replacement under a temporary name, and a crash can leave both containers.
	containers | awk '{ has[$2] } END { for (name in has) if (name ~ /^[0-9a-f]+_/ && substr(name, 14) in has) print name }' |
		xargs -r docker rm -f >/dev/null
	containers | awk 'FILENAME != "-" { had[$1]; next } !($1 in had) { print $2 }' "$dir/before" - | while read -r container; do
		docker stop "$container" >/dev/null
		docker rm "$container" | facts leftover-removed container
	done
}

# need_old_images 'SERVICE...': the restored data has no other copy, so no new image may start on it.
need_old_images() {
	# shellcheck disable=SC2086 # a list of words
	compose config $1 >/dev/null
	if [ -n "$(upgraded "$1")" ]; then
		# The containers that were not replaced still have their old images.
		start_again
		refuse files-name-new-image
	fi
}

# Bring the old containers back.
do_settle() {
	local stopped running lost container volume
	! among 'send receive' "$verb" || return 0
	if [ "$(steps_with previous)" != "$(steps_with restored)" ]; then
		refuse data-not-back
	elif [ ! -s "$dir/before" ] || [ "$(steps_with touched | sed -n 1p)" != "$dir" ]; then
		# Only the first step that changed the project knows how it was before the job.
		start_again
		mend_dependents
		return
	fi
	options_file=$dir/old-options
	need_trusted_files
	lend_old_tags
	if [ -e "$dir/replaced" ]; then
		services=$(cat "$dir/replaced")
	fi
	if [ -n "$services" ]; then
		start_again "$services"
	fi
	services=${services:+$services $(containers | cat "$dir/before" - | cut -d ' ' -f 1,2,4,5 | sort | uniq -u | cut -d ' ' -f 1 | xargs)}
	stopped=$(had 0) running=$(had 1)
	if [ -n "$stopped$running" ]; then
		# shellcheck disable=SC2086 # a list of words
		find_home $stopped $running
	fi
	if [ -n "$running" ] && [ -n "$(steps_with restored)" ]; then
		need_old_images "$running"
	fi
	# shellcheck disable=SC2046 # a list of words
	if [ -n "$stopped$running" ]; then
		create_services "$stopped $running" $(old_scale "$stopped $running")
	fi
	if [ -n "$stopped" ]; then
		containers | pick "$stopped" | cut -d ' ' -f 2 | xargs -r docker stop >/dev/null
	fi
	if [ -n "$running" ]; then
		# shellcheck disable=SC2046 # a list of words
		start_services "$running" $(old_scale "$running")
	fi
	start_again
	lost=$(containers | awk 'FILENAME == "-" { has[$2] = $5; next } $3 == "running" && has[$2] != $5 { print $2 }' - "$dir/before")
	[ -z "$lost" ] || refuse images-not-back containers="$(echo "$lost" | xargs)"
	lost=$(unnamed_volumes | comm -13 - "$dir/volumes" | while read -r container volume; do
		fact had-volume container="$container" volume="$volume"
	done | paste -sd ,)
	[ -z "$lost" ] || refuse volumes-lost volumes="$lost"
	# shellcheck disable=SC2046 # a list of words
	await $(cat "$dir/well")
	fact old-images-run
	if [ -n "${alone-}" ]; then
		return 0
	fi
	settings | comm -13 - "$dir/settings" | cut -d ' ' -f 1 | facts settings-changed container
}
