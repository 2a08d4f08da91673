#!/bin/sh
# Finds out what commits that nobody has approved would make of a checkout's projects; for checkout.sh.
#
# `include` and `env_file` can name any file, and a variable can put a secret into the name of an image. So Compose runs
# without rights and without a network, in a root directory that has only programs, the commit's files, and copies of the
# untracked env files without their secrets.

# Print "DIRECTORY NAME FILES ENV_FILES" for the running projects in the checkout. An empty list is "-".
running_projects() {
	docker ps -f label=com.docker.compose.oneoff=False --format "$(for key in .working_dir '' .config_files .environment_file; do
		printf '{{or (.Label "com.docker.compose.project%s") "-"}} ' "$key"
	done)" | awk -v top="$object/" 'NF == 4 && index($1 "/", top) == 1 && $0 !~ /[^ -~]|\/[.][.]?[\/, ]/ { print length($3), $0 }' |
		sort -k 2,2 -k 1,1nr | awk '!seen[$2]++ { print $2, $3, $4, $5 }' | while read -r directory rest; do
		if [ "$(checkout_of "$directory/.")" = "$object" ] && ! is_barred "$directory"; then
			echo "$directory $rest"
		fi
	done
}

# describe_project DIRECTORY TEMPLATE: for each of its running containers.
describe_project() {
	docker ps -q -f "label=com.docker.compose.project.working_dir=$1" -f label=com.docker.compose.oneoff=False |
		xargs -r docker container inspect -f "$2"
}

# find_beside_data DIRECTORY DEPTH EXPRESSION...: leave out the directories in $scratch/mounts, which may be huge, and whose
# files the containers choose.
find_beside_data() {
	local directory="$1" depth="$2" source
	shift 2
	while read -r _ _ source; do
		[ "${source#"$directory"/}" = "$source" ] || set -- -path "$source" -type d -prune -o "$@"
	done <"$scratch/mounts"
	find "$directory" -maxdepth "$depth" \( -name .git -o -name .opsdeck-data \) -prune -o "$@" 2>/dev/null || true
}

# may_be_touched DIRECTORY LISTS: true if $scratch/changed has a path in the directory, or the project can reach out of it.
may_be_touched() {
	directory="$1/" awk 'index($0, ENVIRON["directory"]) == 1 { found = 1 } END { exit !found }' "$scratch/changed" ||
		echo "$2" | tr ', ' '\n' | directory="$1/" awk '/^\// && index($0, ENVIRON["directory"]) != 1 { found = 1 } END { exit !found }' ||
		find_beside_data "$1" 3 -type l -print -o \
			\( -name '*.y*ml' -o -name '*.env' \) -type f -size -1000k -exec grep -lF -e .. -e "$object" {} + | grep -q .
}

# mask_values PATH: print an env file. A value stays if the containers show it anyway. Unless the file is barred, it also stays
# if Compose may need its type: a number, a switch or a relative path.
mask_values() {
	head -c 1000000 "$1" | awk -v is_open="$(is_barred "$1" || echo yes)" -v quotes="[\"']" 'FILENAME != "-" { shown = shown "\n" $0; next }
		sub(/^[ \t]*(export +)?/, "") && match($0, /^[A-Za-z_][A-Za-z0-9_.]* *[=:] */) {
			name = $0; sub(/ *[=:].*/, "", name)
			value = substr($0, RLENGTH + 1); sub(/[ \t]+#.*|[ \t\r]+$/, "", value); gsub(quotes, "", value)
			is_plain = value ~ /^([0-9][0-9.]?[0-9]?[0-9]?[0-9]?[a-zA-Z]?[a-zA-Z]?|[0-9]+[.][0-9]+[.][0-9]+[.][0-9]+|true|false|[.][.]?\/[A-Za-z0-9_.\/-]*)$/
			is_secret = toupper(name) ~ /PASS|SECRET|KEY|TOKEN|PIN$/ && toupper(name) !~ /(PORT|VERSION|TAG|IMAGE|DIR|PATH)$/
			if (value != "" && (is_secret || !(is_open && is_plain || name == "COMPOSE_PROFILES" || index(shown, value))))
				value = "/hidden-" name
			print name "=" value
		}' "$scratch/shown" -
}

# list_env_files DIRECTORY FILES ENV_FILES: print those that the project reads now, and others near it that a commit may start to use.
# shellcheck disable=SC2046,SC2154 # lists of words; try_compose sets the variable
list_env_files() {
	local above="$1"
	try_compose /dev/null '' "$1" $(echo "$2" | tr , '\n' | sed -n 's|^/|--file=/|p') $(echo "$3" | tr , '\n' | sed -n 's|^/|--env-file=/|p') || true
	printf '%s\n' "$compose_files" | grep -Ev '[.]ya?ml$' || true
	find_beside_data "$1" 2 \( -name '.env*' -o -name '*.env' \) ! -path '*[[:cntrl:]]*' -print
	while [ "$above" != "$object" ] && above=${above%/*}; do
		find "$above" -maxdepth 1 \( -name '.env*' -o -name '*.env' \) ! -name '*[[:cntrl:]]*'
	done
}

# copy_env_file PATH: a link stays one, since it may lead to a file of the commit, or to one that the commit must not see.
copy_env_file() (
	mkdir -p "$scratch/env${1%/*}"
	enter_dir "$scratch/env${1%/*}" || exit 0
	rm -f "./${1##*/}"
	if [ -h "$1" ]; then
		ln -s "$(readlink -f "$1")" "./${1##*/}"
	else
		mask_values "$1" >"./${1##*/}"
	fi
)

# copy_env_files DIRECTORY FILES ENV_FILES: copy those that no commit can change into $scratch/env.
copy_env_files() {
	local path
	describe_project "$1" '{{.Config.Image}}{{range .Mounts}} {{.Source}} {{.Name}}{{end}}' >>"$scratch/shown"
	list_env_files "$@" 2>/dev/null </dev/null | sort -u | while IFS= read -r path; do
		if [ ! -f "$path" ] || ! may_obey "$path"; then
			continue
		elif [ "${path#"$object"/}" = "$path" ] || [ -n "$(in_checkout "$object" uncommitted "${path#"$object"/}")" ]; then
			copy_env_file "$path"
		fi
	done
}

# make_root COMMIT: root writes there only before the commit's links exist.
make_root() {
	mount_root
	cp -RP "$scratch/env/." "$root"
	chown -hR "$(owner_of_checkout "$object")" "$root$object"
	in_checkout "$object" unpack "$1" "$root$object" >/dev/null 2>&1 || refuse cannot-unpack commit="$1"
	add_programs
}

# resolve DIRECTORY NAME FILES ENV_FILES [OPTION]: print the project's JSON, with the files that a compose step would use. The
# status is 2 if the commit has none. That JSON lacks the names of the env files, so a last line has one with them, or "unlisted".
# An older Compose tells them only without variables, which it cannot do for every project.
resolve() {
	local overrides
	overrides=$(directory="$1/" awk 'index($0, ENVIRON["directory"]) == 1 && substr($0, length(ENVIRON["directory"]) + 1) ~ /^(docker-)?compose[.]override[.]ya?ml$/' "$scratch/changed")
	# shellcheck disable=SC2016,SC2046 # a script; a list of words
	confined sh -fc 'cd "$0" || exit 2
		options="--project-name=$1 $2" has_file=
		shift 2
		for file; do
			case $file in
			--*) options="$options $file" ;;
			*) [ ! -e "$file" ] || options="$options --file=$file" has_file=yes ;;
			esac
		done
		[ -n "$has_file" ] || [ -n "$(find . -maxdepth 1 -name compose.y*ml -o -name docker-compose.y*ml)" ] || exit 2
		docker compose $options config --format json || exit 1
		listed=$(docker compose $options config --format json --no-env-resolution || docker compose $options config --format json --no-interpolate) ||
			listed=unlisted
		printf "\n%s\n" "$(printf %s "$listed" | tr -d "\n")"' "$1" "$2" "${5-}" \
		$(echo "$4" | tr , '\n' | sed -n 's|^/|--env-file=/|p') $(echo "$3,$overrides" | tr , '\n' | awk '/^\// && !seen[$0]++') 2>/dev/null
}

services_in() {
	describe_project "$1" '{{index .Config.Labels "com.docker.compose.service"}}'
}

# resolve_all COMMIT SIDE: write $scratch/SIDE.N for candidate N, and its status into $scratch/SIDE.N.status.
resolve_all() {
	local number=0 directory name files env status service
	make_root "$1"
	while read -r directory name files env; do
		number=$((number + 1)) status=0
		resolve "$directory" "$name" "$files" "$env" >"$scratch/$2.$number" || status=$?
		# Compose leaves out the services of a profile, even if they run.
		for service in $(services_in "$directory"); do
			if [ $status = 0 ] && ! grep -qxF "    \"$service\": {" "$scratch/$2.$number"; then
				resolve "$directory" "$name" "$files" "$env" '--profile=*' >"$scratch/$2.$number" || status=$?
				break
			fi
		done
		echo $status >"$scratch/$2.$number.status"
	done <"$scratch/candidates"
	umount -l "$root"
}

# Print the lines of standard input whose last field is, or has in it, a changed file that is not one of Compose.
with_changed_file() {
	awk 'FILENAME != "-" { if ($0 !~ /(compose[^\/]*[.]ya?ml|\/[.]env)$/) changed[$0]; next }
		{ source = $0; sub(/^[^\/]*/, "", source) }
		source != "" && source != "/" { for (path in changed) if (index(path "/", source "/") == 1) { print; next } }' "$scratch/changed" -
}

# compare_project DIRECTORY NUMBER
compare_project() {
	local found
	# shellcheck disable=SC2046 # a list of words
	found=$("$lib/opsdeck-images" changes "$scratch/old.$2" "$scratch/new.$2" $(services_in "$1")) || found=unresolved
	{
		printf '%s\n' "$found" | grep -v '^builds ' || true
		printf '%s\n' "$found" | grep '^builds ' | with_changed_file
	} | directory=$1 awk 'NF { $1 = $1 " " ENVIRON["directory"]; print }'
}

# compare_commits FROM TO: print "WORD DIRECTORY DETAIL" for the running projects. The words are "gone", "unresolved", "mounts"
# for a container with a changed file and its service, and those of print_changes in opsdeck-images. $scratch/described must be there.
compare_commits() {
	local number=0 directory name lists files env
	sed -n 's/^changed //p' "$scratch/described" | top="$object/" awk '{ print ENVIRON["top"] $0 }' >"$scratch/changed"
	true >"$scratch/mounts"
	running_projects | while read -r directory name lists; do
		describe_project "$directory" '{{range .Mounts}}{{slice $.Name 1}} {{index $.Config.Labels "com.docker.compose.service"}} {{println .Source}}{{end}}' |
			tee -a "$scratch/mounts" | with_changed_file | cut -d ' ' -f 1,2 | sort -u | directory=$directory awk '{ print "mounts", ENVIRON["directory"], $0 }' >&3
		! may_be_touched "$directory" "$lists" || echo "$directory $name $lists"
	done 3>&1 >"$scratch/candidates"
	[ -s "$scratch/candidates" ] || return 0
	mkdir -p "$scratch/env"
	while read -r directory _ files env; do
		grep -qsxF "$directory" "$scratch/copied" || copy_env_files "$directory" "$files" "$env"
		echo "$directory" >>"$scratch/copied"
	done <"$scratch/candidates"
	resolve_all "$1" old
	resolve_all "$2" new
	while read -r directory _; do
		number=$((number + 1))
		case $(cat "$scratch/old.$number.status" "$scratch/new.$number.status" | xargs) in
		'2 2') ;;
		*2) echo "gone $directory" ;;
		*0) compare_project "$directory" "$number" ;;
		*) echo "unresolved $directory" ;;
		esac
	done <"$scratch/candidates"
}
