#!/bin/sh
# Shared functions for the step types that use Docker or Podman.

# The package podman-docker installs Podman under Docker's name.
has_docker() {
	case $(docker --version 2>/dev/null) in
	Docker*) ;;
	*) return 1 ;;
	esac
}

# Set $engine to the param of that name, or else to what the host has.
choose_engine() {
	need_root
	engine=${p_engine-}
	if [ -z "$engine" ]; then
		engine=podman
		if has_docker; then
			engine=docker
		fi
	fi
	if ! command -v "$engine" >/dev/null; then
		[ -z "$p_engine" ] || refuse no-such-engine engine="$p_engine"
		refuse no-engine
	fi
	"$engine" ps -q >/dev/null 2>&1 || refuse engine-silent engine="$engine"
}

# ---- images

# image_id IMAGE: print the image's ID, or nothing if the host does not have it.
image_id() {
	"$engine" image inspect -f '{{.Id}}' "$1" 2>/dev/null | sed -n 's/^\(sha256:\)\{0,1\}\(..*\)/\2/p'
}

registry_of() {
	case ${1%%/*} in
	"$1") echo docker.io ;;
	*[.:A-Z]* | localhost) echo "${1%%/*}" ;;
	*) echo docker.io ;;
	esac
}

# True if the image's registry may be contacted before an approval. The proposer chooses the image,
# and must not make root contact an arbitrary address.
may_ask() {
	local registry
	registry=$(registry_of "$1")
	if among 'docker.io ghcr.io quay.io lscr.io' "$registry" || has_line image pull "$1" ''; then
		return 0
	fi
	"$engine" images --format '{{.Repository}}' | sed -n 's|/.*||p' | grep -qxF "$registry"
}

# Docker's daemon knows its mirrors and proxies, and reads only the index, whereas `docker manifest`
# counts as a pull for each platform. It drops a request if its input is closed.
ask_docker() (
	pipe=$(mktemp -d)
	trap 'rm -r "$pipe"' EXIT
	mkfifo "$pipe/request"
	exec 3<>"$pipe/request"
	printf 'GET /distribution/%s/json HTTP/1.0\r\n\r\n' "$1" >&3
	timeout 40 docker system dial-stdio <&3 | sed -n 's/^{"Descriptor":{[^}]*"digest":"\(sha256:[0-9a-f]\{64\}\)".*/\1/p'
)

ask_skopeo() (
	manifest=$(mktemp)
	trap 'rm "$manifest"' EXIT
	if timeout 40 skopeo inspect --raw "docker://$1" >"$manifest"; then
		echo "sha256:$(sum <"$manifest")"
	fi
)

# bind_image IMAGE: for `state`, print "pull IMAGE DIGEST" with what the registry has.
bind_image() {
	local digest registry
	case $1 in
	*@*) digest=${1#*@} ;;
	*)
		registry=$(registry_of "$1")
		if ! may_ask "$1"; then
			refuse unknown-registry registry="$registry" image="$1"
		fi
		digest=
		if [ "$engine" = docker ]; then
			digest=$(ask_docker "$1" 2>/dev/null)
		fi
		if [ -z "$digest" ]; then
			digest=$(ask_skopeo "$1" 2>/dev/null)
		fi
		if [ -z "$digest" ] && ! command -v skopeo >/dev/null && [ "$engine" != docker ]; then
			refuse no-skopeo image="$1"
		fi
		[ -n "$digest" ] || refuse not-in-registry registry="$registry" image="$1"
		;;
	esac
	echo "pull $1 $digest"
}

# repository_of IMAGE: print the name without its tag and digest.
repository_of() {
	set -- "${1%@*}"
	case ${1##*/} in
	*:*) echo "${1%:*}" ;;
	*) echo "$1" ;;
	esac
}

# record_name ID IMAGE: note a name that a step gives to one of opsdeck's own images.
record_name() {
	if [ -f "$var/images/$1" ] && ! grep -qxF -- "${2%@*}" "$var/images/$1"; then
		echo "${2%@*}" >>"$var/images/$1"
	fi
}

# pull_patiently IMAGE REFERENCE: if the registry limits the number of pulls, try again each minute. All pulls of a
# step wait for five minutes at most, since the rest of its time is needed for the copy of the data and the start.
pull_patiently() {
	local said
	until said=$("$engine" pull -q "$2" 2>&1); do
		if ! echo "$said" | grep -qiE 'too ?many ?requests'; then
			refuse cannot-pull image="$1" error="$(echo "$said" | tail -n 1)"
		fi
		echo >>"$dir/limited"
		[ "$(wc -l <"$dir/limited")" -le 5 ] || refuse pulls-limited registry="$(registry_of "$1")" image="$1" engine="$engine"
		fact waiting-for-registry registry="$(registry_of "$1")"
		sleep 60
	done
}

# pull_digest IMAGE DIGEST: an image that Docker did not have before is recorded as opsdeck's own.
pull_digest() {
	local before id
	before=$("$engine" images -aq --no-trunc)
	pull_patiently "$1" "$(repository_of "$1")@$2"
	id=$(image_id "$(repository_of "$1")@$2")
	cancel_expiry "image.$id"
	if [ "$engine" = docker ] && [ -n "$id" ] && ! among "$before" "sha256:$id"; then
		mkdir -p "$var/images"
		true >"$var/images/$id"
		if [ "$kind" = compose ]; then
			expire_if undone "image.$id"
		fi
	fi
	record_name "$id" "$1"
}

# Pull what bind_image has printed, by its digest.
pull_images() {
	local image digest
	old pull | while read -r image digest; do
		pull_digest "$image" "$digest"
		case $image in
		*@*) ;;
		*) "$engine" tag "$(repository_of "$image")@$digest" "$image" ;;
		esac
		fact image-digest image="$image" digest="$digest"
	done
}

# ---- containers

# describe_containers CONTAINER...: print "NAME STATUS EXIT_CODE HEALTH RESTARTS START" for each.
describe_containers() {
	local health format
	health='{{if .State.Health}}{{or .State.Health.Status "-"}}{{else}}-{{end}}'
	format="{{.Name}} {{.State.Status}} {{.State.ExitCode}} $health {{.RestartCount}} {{.State.StartedAt}}"
	if [ $# != 0 ]; then
		"$engine" container inspect -f "$format" -- "$@" | sed 's|^/||'
	fi
}

# Read the output of describe_containers, and print what is wrong: "fail NAME STATE [STATUS]", with "wait" if
# it may pass. The containers named in $jobs may have ended, and those in $revivable get another start.
judge_containers() {
	awk -v jobs=" ${jobs-} " -v revivable=" ${revivable-} " '
		$2 == "restarting" { print "wait", $1, $2; next }
		$2 == "exited" && $3 == 0 && index(jobs, " " $1 " ") { next }
		$2 == "exited" || $2 == "stopped" { print ($3 && index(revivable, " " $1 " ") ? "wait" : "fail"), $1, "exited", $3; next }
		$2 != "running" { print "fail", $1, $2; next }
		$4 == "unhealthy" || $4 == "starting" { print "wait", $1, $4 }'
}

# has_time CONTAINER STATE SPENT: true while a container in trouble may still recover. SPENT is the time so far, in
# multiples of `stays`. Its database may be starting, and one that keeps writing to its log may be migrating.
has_time() {
	case $2 in
	starting) return 0 ;;
	unhealthy) [ "$3" -ge 60 ] || [ -z "$("$engine" logs --since "$((6 * ${stays%s}))s" --tail 1 "$1" 2>&1)" ] || return 0 ;;
	esac
	[ "$3" -lt 18 ]
}

# stay_up CONTAINER...: return when all have been running and healthy for a while, without a restart.
# A rollback may remove a failed container, so its log is saved. That may have secrets, and stays here.
stay_up() {
	local stays began last='' told='' seen verdict container why status trouble since
	[ $# != 0 ] || return 0
	read_clock
	stays=${p_stays:-10s} began=$now
	while :; do
		seen=$(describe_containers "$@")
		read_clock
		read -r verdict container why status <<-END
			$(echo "$seen" | grep . | judge_containers | sort)
		END
		# A container can restart between two looks, and so never be seen restarting.
		if [ -z "$verdict" ] && [ -n "$last" ] && [ "$seen" != "$last" ]; then
			container=$(echo "$seen" | grep -vxF "$last" | awk '$2 == "running" { print $1; exit }')
			verdict=${container:+wait} why=restarting
		fi
		case $why in
		restarting) trouble=$(fact container-restarting) ;;
		exited) trouble=$(fact container-exited status="$status") ;;
		?*) trouble=$(fact container-state state="$why") ;;
		esac
		if [ "$verdict" = wait ] && has_time "$container" "$why" $(((now - began) / 100 / ${stays%s})); then
			if [ "$told" != "$container" ]; then
				fact waiting-for-container container="$container" trouble="$trouble"
			fi
			told=$container last=
			if [ "$why" = exited ]; then
				"$engine" start "$container" >/dev/null 2>&1 || true
			elif [ "$engine" = podman ]; then
				# Podman runs health checks by a timer, if at all.
				podman healthcheck run "$container" >/dev/null 2>&1 || true
			fi
		elif [ -n "$verdict" ]; then
			"$engine" logs --tail 200 "$container" >"$dir/log" 2>&1 || true
			refuse container-fails container="$container" trouble="$trouble" how="$(how_to_read log)"
		elif [ "$seen" != "$last" ]; then
			last=$seen since=$now
		elif [ $((now - since)) -ge $((${stays%s} * 100)) ]; then
			return 0
		fi
		sleep 1
	done
}
