#!/bin/sh
# The verbs update and patch, for compose.sh. They pull images by their digests, change the tags
# (image_tags.sh), and then replace the containers of these images.

is_update() {
	among 'update patch' "$verb"
}

# True if no permit may stand behind the step, so that a stolen apply key could have chosen it.
is_under_narrow_line() {
	[ "$verb" = patch ] && has_line compose patch "$object" ''
}

# Print "OLD NEW DIGEST" for each image, with the names as in the compose files. The new name has the
# digest only if the old one has.
image_changes() {
	echo "$p_from $p_to" | awk '{
		split($2, to, ",")
		for (i = 1; i <= split($1, from, ","); i++) {
			split(to[i], part, "@")
			print from[i], (from[i] ~ /@/ ? to[i] : part[1]), part[2]
		}
	}'
}

# running_id IMAGE: print the ID of the image that the project had under this name before the step.
running_id() {
	old container | awk -v name="$1" '$3 == name && !found++ { print $4 }'
}

# registry_digest IMAGE: print what the registry has. Only the first way does not count as a pull.
registry_digest() {
	"$lib/opsdeck-images" digest "$1" 2>/dev/null | grep . || ask_docker "$1" 2>/dev/null
}

# local_id REPOSITORY DIGEST: print the image's ID if the host has it. A revert may give an ID as the digest.
local_id() {
	image_id "$1@$2" | grep . || image_id "$2"
}

check_update_params() {
	if [ -z "$p_from" ] || [ -z "$p_to" ] || [ "$(echo "$p_from" | tr -cd ,)" != "$(echo "$p_to" | tr -cd ,)" ] ||
		[ -n "$(echo "$p_from" | tr , '\n' | sort | uniq -d)" ]; then
		refuse unpaired-images verb="$verb"
	elif [ -n "$p_services$p_images$p_files$p_env" ]; then
		refuse update-params verb="$verb"
	fi
}

# check_change OLD NEW DIGEST
check_change() {
	local repository id
	repository=$(repository_of "$1")
	id=$(containers | awk -v name="$1" '$4 == name && !found++ { print $5 }')
	if [ -z "$id" ]; then
		refuse image-unused image="$1"
	elif [ "$(repository_of "$2")" != "$repository" ]; then
		refuse other-repository repository="$repository"
	elif [ "$verb" = patch ] && ! "$lib/opsdeck-images" is-patch "$1" "$2" "$id"; then
		refuse not-a-patch
	fi
	if is_under_narrow_line; then
		if [ "$(registry_digest "${2%@*}")" != "$3" ]; then
			refuse patch-unconfirmed image="${2%@*}"
		fi
	elif [ -z "$(local_id "$repository" "$3")" ] && [ "$(registry_digest "$repository@$3")" != "$3" ]; then
		refuse digest-gone registry="$(registry_of "$1")" image="${2%@*}"
	fi
}

# shares_a_service OPTION...: true if `docker ps` finds a container from another directory that has one of the project's services.
shares_a_service() {
	local found
	found=$(docker ps -a "$@" --format '{{.Label "com.docker.compose.service"}} {{.Label "com.docker.compose.project.working_dir"}}') || return 0
	printf '%s\n' "$found" | top=$object awk '
		{ if (substr($0, length($1) + 2) == ENVIRON["top"]) own[$1]; else other[$1] }
		END { for (service in own) if (service in other) exit 0; exit 1 }'
}

list_needs() {
	each "$(label service) {{.State.Running}} {{.Config.Image}} $(label depends_on)"
}

# Print the services that have a running container with an image under `from`, and the jobs with such an image
# that a running service waits for. A service that somebody has stopped stays as it is.
updated_services() {
	echo "${listed_needs:-$(list_needs)}" | awk -v images=",$p_from," '
		$2 == "true" { runs[$1]; needs = needs "," $4 }
		index(images, "," $3 ",") { has[$1] }
		END { for (service in has) if (service in runs || index(needs, "," service ":service_completed_successfully")) print service }' |
		sort | xargs
}

# Print the services whose containers the update replaces.
replaced_services() {
	local updated
	updated=$(updated_services)
	[ -n "$updated" ] || refuse image-not-running
	{ echo "$updated" && sharers "$updated"; } | xargs
}

# Set $lost for the containers that the update replaces.
# shellcheck disable=SC2046 # a list of words
find_update_losses() {
	local options replaced
	options=$(old_options) replaced=$(replaced_services)
	! containers | grep -q '^\S* \S* paused' || refuse project-paused
	may_use "$options" || refuse "$distrust"
	find_losses "$options" $(names "$replaced")
}

# Refuse if the update would change more than the images. In `state`, that is no failure of the new ones. $lost may
# describe other containers too.
check_update() {
	local replaced lost="$lost"
	[ -n "$lost" ] || project_dependents | grep -q '^namespace ' || return 0
	replaced=$(replaced_services)
	lost=$(echo "$lost" | awk -v names=" $(names "$replaced") " 'index(names, " " $2 " ")')
	[ -z "$lost" ] || refuse_first "$(explain_losses)"
	check_sharers "$replaced"
}

# Print the files that Compose has read, except env files outside the project or in a shared directory. The update of another
# project may change its own tag there, and check_update has compared the settings that they give.
bound_files() {
	printf '%s\n' "$compose_files" | top="$object/" awk -v shared="$p_project" 'index($0, ENVIRON["top"]) == 1 && shared == "" || /[.]ya?ml$/' | sort
}

# The state has the digests of the step, and so stays the same if a tag moves or the image is pulled.
update_state() {
	local old new digest edits lost tested
	check_update_params
	while read -r old new digest; do
		check_change "$old" "$new" "$digest" </dev/null
		echo "pull ${new%@*} $digest"
	done <<-END
		$(image_changes)
	END
	find_update_losses
	check_update
	echo "files $(bound_files | xargs -r -d '\n' sha256sum | keyed_sum)"
	edits_state
	conversion_state
	# If no health check tests an image, an auto rule needs a probe of one of its containers.
	tested=$(each '{{if and .State.Running .State.Health}}{{.Config.Image}}{{end}}')
	for old in $(echo "$p_from" | tr , ' '); do
		if ! among "$tested" "$old"; then
			echo "unchecked$(containers | awk -v image="$old" '$4 == image { printf " %s", $2 }')"
		fi
	done
}

# warn_unconfirmed IMAGE DIGEST DEADLINE: the reader goes by the tag, but the digest decides what runs. No
# registry is asked after the deadline, so that one that is down cannot prevent a revert.
warn_unconfirmed() {
	if is_under_narrow_line || { [ "$(date +%s)" -lt "$3" ] && [ "$(registry_digest "$1")" = "$2" ]; }; then
		return 0
	elif [ -z "$(image_id "$(repository_of "$1")@$2")" ] && [ -n "$(image_id "$2")" ]; then
		fact unknown-origin image="$1"
	else
		fact digest-unconfirmed image="$1"
	fi
}

# Print the new names that several of the project's images would have. A revert goes by names, and would take them all back.
merged_names() {
	{ image_changes && containers; } |
		awk 'NF == 3 { new[$1] = $2; next } !seen[$4]++ { name = $4 in new ? new[$4] : $4; if (++count[name] == 2) print name }'
}

show_update() {
	local old new digest from='' to='' deadline lost
	deadline=$(($(date +%s) + 20))
	while read -r old new digest; do
		echo "remove $old"
		echo "add ${new%@*}@$digest"
		warn_unconfirmed "${new%@*}" "$digest" "$deadline" </dev/null
		case $old in
		*@*) ;;
		*) old=$old@$(running_id "$old") ;;
		esac
		from=$from,$new to=$to,$old
	done <<-END
		$(image_changes)
	END
	containers | pick "$(updated_services)" | awk '$3 == "exited" { print $2 }' | facts job-runs container
	# shellcheck disable=SC2046 # a list of words
	lost=$(losses $(names "$(replaced_services)"))
	may_lose_files || lost=$(echo "$lost" | grep -v '^data ' || true)
	show_losses files-replaced
	show_data
	each_conversion show_conversion
	show_commits
	show_rollback images-back
	if merged_names | facts names-merge image | grep .; then
		return
	fi
	echo "revert update $object from=${from#,} to=${to#,}${p_project:+ project=$p_project}${p_in:+ in=$p_in}${p_push:+ push=$p_push}${p_stays:+ stays=$p_stays}"
}

# refusal_as WORD: copy standard input, with "WORD IMAGE" in the place of "refused:". Only the first refusal counts.
refusal_as() {
	start="$1 $p_from" awk '/^(in|current) / { print } sub(/^refused:/, "") && !found++ { print ENVIRON["start"] $0 }'
}

# The check image-updates asks this before it offers an update. For each image under `from`, print "held IMAGE WHY" if its update would
# be refused, and "fixed IMAGE WHY" if its tag cannot be changed, or else the lines of foresee_edits. Print "file PATH" for what
# Compose reads, "variable IMAGE NAME PATH" for tags in variables, "partial" if the data has no complete copy, and the line of
# foresee_conversion. A project can have a hundred images, so Docker, Compose and git are asked once for all of them.
do_foresee() {
	local images="$p_from" lost trials edits said passed=''
	list_containers_once
	check_project
	if [ "$verb" = up ]; then
		print_drift
		return
	fi
	listed_needs=$(list_needs)
	find_update_losses
	print_lines "$compose_files" | sed 's/^/file /'
	# An image without an update holds back those that have its variable.
	# shellcheck disable=SC2046 # a list of words
	trials=$(ask_for_edits $(containers | awk '!seen[$4]++ { print $4, "-" }')) || exit
	printf '%s\n' "$trials" | awk '$2 == "edit" && $7 && !seen[$1]++ { print "variable", $1, $7, $3 }'
	for p_from in $(echo "$images" | tr , ' '); do
		check_update 2>&1 | refusal_as held
		foresee_conversion "$p_from"
		edits=$(printf '%s\n' "$trials" | awk -v image="$p_from" '$1 == image { print substr($0, length(image) + 2) }')
		said=$(foresee_edits "$p_from" "$passed" 2>&1 | refusal_as fixed)
		print_lines "$said" | sed '/^current /d'
		passed="$passed $(printf '%s\n' "$said" | sed -nE 's/^(in [^ ]*|current) //p')"
	done
	state=$(size_state)
	if data_plan "$(present_mounts)" | grep -q ^lack; then
		echo partial
	fi
}

# ---- applying

# end_rehearsal_of DIGEST: a rehearsal removes the images that it has pulled, which must not happen under this step.
end_rehearsal_of() {
	local mark="/var/lib/opsdeck-drill/pulled/$1"
	[ ! -e "$mark" ] || systemctl stop opsdeck-drill 2>/dev/null || true
	[ ! -e "$mark" ] || "$lib/opsdeck-drill" clean
}

# Pull all images before anything is changed.
pull_updates() {
	local new digest id
	image_changes | while read -r _ new digest; do
		end_rehearsal_of "$digest" </dev/null
		id=$(local_id "$(repository_of "$new")" "$digest")
		if [ -z "$id" ]; then
			pull_digest "$new" "$digest"
		elif [ -e "$var/replaced/image.$id" ]; then
			# The image was about to expire. It still does if this step is rolled back.
			expire_if undone "image.$id"
		fi
	done
}

# Give the new images their names. $dir/retagged has "ID NAME" for the names that meant another image before.
tag_updates() {
	local new digest
	image_changes | awk '$2 !~ /@/' | while read -r _ new digest; do
		{ awk -v name="$new" '$2 == name { print $1 }' "$dir/lent" && image_id "$new"; } |
			awk -v name="$new" 'NR == 1 { print $1, name }' >>"$dir/retagged"
		sync "$dir/retagged"
		record "$dir/lent" "$(awk -v name="$new" '$2 != name' "$dir/lent")"
		docker tag "$(local_id "$(repository_of "$new")" "$digest")" "$new"
		fact image-digest image="$new" digest="$digest"
	done
}

# Print the old images with the digests of their registries, by which a revert can pull them again.
old_digests() {
	local old id
	image_changes | while read -r old _; do
		id=$(running_id "$old")
		{
			echo "$old"
			docker image inspect -f '{{range .RepoDigests}}{{println .}}{{end}}' "$id" |
				grep -F "$(repository_of "$old" | sed 's|^docker[.]io/||; s|^library/||')@" || echo "@$id"
		} | awk -F @ -v name="${old%@*}" 'NF == 2 && !found++ { print name "@" $2 }'
	done | paste -sd ,
}

# Set $replaced and $wanted to the services that the update replaces, and those that it starts.
# shellcheck disable=SC2086,SC2046,SC2034 # lists of words
prepare_update() {
	local edits
	may_use "$(cat "$options_file")" || refuse "$distrust"
	need_edits
	replaced=$(replaced_services)
	wanted=$({ updated_services && had 1 | xargs -n 1 | pick "$replaced"; } | xargs -n 1 | sort -u | xargs)
	record "$dir/replaced" "$replaced"
	find_home $replaced
	refuse_barred $(future_containers $replaced)
	pull_updates
	printf ' to=%s' "$(old_digests)" >"$dir/result"
	# The update of another project may have moved the tag of an image that this step does not name.
	lend_old_tags
	keep_files "$replaced" "$replaced" $(names "$replaced")
	each_conversion plan_conversion >"$dir/conversions"
	edit_files "$replaced $(had 1)"
	tag_updates
	need_images "$replaced"
}

# An auto rule relies on the health checks of the old images, which the new ones may lack.
need_health_checks() {
	local lost
	lost=$(omit "$(with_health healthy | xargs)" <"$dir/healthy" | head -n 1)
	[ -z "$lost" ] || refuse no-health-check container="$lost"
}

undo_update() {
	restore_tags "$dir/lent"
	restore_tags "$dir/retagged"
	undo_edits
}
