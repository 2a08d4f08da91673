#!/bin/sh
# shellcheck shell=dash disable=SC2016,SC2154
# embed: verbatim
# Defines print_locations, which looks behind the aliases of ssh and rclone. It connects to nothing.

# Follow the remote in $remote through rclone's configuration, which is the input.
follow_remote='
/^\[.*\]$/ { section = substr($0, 2, length($0) - 2) }
match($0, / *= */) { configured[section, substr($0, 1, RSTART - 1)] = substr($0, RSTART + RLENGTH) }

# NAME can have settings of its own, as in "nas,host=x". If it begins with a colon, it is a type.
function setting(name, key,   value) {
	if (match(name, "," key "=[^,]*"))
		return substr(name, RSTART + length(key) + 2, RLENGTH - length(key) - 2)
	sub(/,.*/, "", name)
	if (key == "type" && sub(/^:/, "", name))
		return name
	value = ENVIRON["RCLONE_CONFIG_" toupper(name "_" key)]
	return value != "" ? value : configured[name, key]
}

function joined(base, path) {
	return base (base ~ /[:\/]$/ || path == "" ? "" : "/") path
}

function follow(remote,   name, path, type, server, upstreams, i) {
	name = ":local"
	path = remote
	if (match(remote, /^:?[^:\/]+:/)) {
		name = substr(remote, 1, RLENGTH - 1)
		path = substr(remote, RLENGTH + 1)
	}
	type = setting(name, "type")
	server = setting(name, type == "s3" ? "endpoint" : type == "webdav" ? "url" : "host")
	if (++steps > 50 || type == "" || type == "sftp" && server == "") {
		print "unknown"
	} else if (type == "local") {
		print path ~ /^\// ? path : "unknown"
	} else if (setting(name, "remote") != "") {
		# crypt gives the directories other names.
		follow(joined(setting(name, "remote"), type == "crypt" ? "" : path))
	} else if (split(setting(name, "upstreams"), upstreams, " ")) {
		for (i in upstreams) {
			gsub(/^[^:\/]*=|:(ro|nc|writeback)$/, "", upstreams[i])
			follow(upstreams[i])
		}
	} else if (type == "sftp") {
		print setting(name, "port") ~ /^(22)?$/ ? "sftp:[" server "]:" path : "rest:[" server "]"
	} else if (server != "") {
		gsub(/^[a-z]+:\/\/|[^\/]*@/, "", server)
		sub(/[\/?].*/, "", server)
		print "rest:" server
	}
}

END { follow(ENVIRON["remote"]) }'

# Behind a jump host, localhost is another machine.
ssh_host_name='
$1 == "hostname" { name = $2 }
$1 == "proxyjump" { jumps = 1 }
END { print jumps && name ~ /^(localhost$|127[.]|::1$)/ ? "" : name }'

# Print where the repository is, as a path, sftp:[HOST]:PATH, rest:HOST, or "unknown". Print nothing for
# a provider's storage, or if it is known to be elsewhere. With rest:HOST, the path on that host is not known.
print_locations() {
	local target="${location#sftp:}" login settings name ssh=ssh
	if [ "$program:${location%%:*}" = restic:rclone ]; then
		settings=$(rclone --ask-password=false config show) || return
		printf '%s\n' "$settings" | remote=${location#rclone:} awk "$follow_remote"
		return
	fi
	target=${target#ssh:}
	target=${target#//}
	login=${target%%[:/]*}
	case $login in
	*\[*)
		printf '%s\n' "$repository"
		return
		;;
	esac
	# A script in the place of ssh may not understand -G.
	case ${BORG_RSH-} in
	'ssh '* | /usr/bin/ssh\ * | /bin/ssh\ *) ssh=$BORG_RSH ;;
	esac
	settings=$($ssh -G -- "$login") || return
	name=$(printf '%s\n' "$settings" | awk "$ssh_host_name")
	if [ -z "$name" ]; then
		return 0
	elif printf '%s\n' "$settings" | grep -qx 'port 22'; then
		printf '%s\n' "sftp:[$name]${target#"$login"}"
	else
		printf '%s\n' "rest:[$name]"
	fi
}
