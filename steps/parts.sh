#!/bin/sh
# The paths and volumes that make up a Compose project, for the step types compose and backup.
#
# A project that is brought to this host waits in a data set of the type "fetched". Its index has these further files:
#
#   names     for each part a path, the name of a volume, "SERVICE:TARGET" for a volume without a name, or "-" for a dump.
#             Until its containers exist, the original path of a volume is "-".
#   options   the options for Compose
#   files     the files that Compose reads
#   images    "ID NAME" for its images
#   services  the services to start, if not all
#   mounts    after a move, the mounts that its containers must get
#   notes     after a restore, what its review must say; see backup_recover.sh
#   config    if the files are from a snapshot, what Compose has made of them for that review

# The server writes %XX for the bytes that the words of a step cannot have.
decode_path() {
	printf '%s\n' "$1" | awk '
		function digit(at) { return index("0123456789ABCDEF", substr($0, at, 1)) - 1 }
		{
			while (match($0, /%(20|25|2C|5C|[89A-F][0-9A-F])/)) {
				printf "%s%c", substr($0, 1, RSTART - 1), 16 * digit(RSTART + 1) + digit(RSTART + 2)
				$0 = substr($0, RSTART + 3)
			}
			print
		}'
}

# encode_path PATH: the reverse of decode_path, for an item of a list.
encode_path() {
	printf %s "$1" | od -An -v -tu1 | awk '
		{ for (i = 1; i <= NF; i++) printf ($i <= 32 || $i == 37 || $i == 44 || $i == 92 || $i > 126 ? "%%%02X" : "%c"), $i + 0 }
		END { print "" }'
}

# list_param VALUE: print its items, decoded.
list_param() {
	[ -z "$1" ] || decode_path "$(printf %s "$1" | tr , '\n')"
}

# nearest_directory PATH: print the longest part of it that is a directory, or nothing for /.
nearest_directory() {
	local above="$1"
	until [ -z "$above" ] || [ -d "$direct$above" ]; do
		above=${above%/*}
	done
	echo "$above"
}

is_system_path() {
	if is_within "$1" "$object"; then
		return 1
	elif among '/etc/?* /usr/share/?*' "$1" && [ -d "$1" ]; then
		# Other directories here may be an application's data, as /etc/pihole is; see `obstacle`.
		among '/etc/pki/* /etc/pve/* /etc/ssh/* /etc/ssl/* /etc/sudoers.d/* /etc/systemd/*
			/usr/share/ca-certificates/* /usr/share/fonts/* /usr/share/zoneinfo/*' "$1/"
	else
		among '// /bin/* /boot/* /dev/* /etc/* /lib/* /proc/* /run/* /sbin/* /sys/* /tmp/* /usr/ /usr/bin/*
			/usr/sbin/* /usr/local/bin/* /usr/local/sbin/* /usr/lib*/* /usr/share/* /var/ /var/lib/
			/var/lib/docker/ /var/lib/docker/containers/ /var/lib/docker/volumes/ /var/lib/opsdeck*
			/var/log/* /var/run/* /var/tmp/' "$1/"
	fi
}

# True if a line of standard input ends with the usual name of a directory of media.
has_media_name() {
	grep -Eiq '(^|[/_])(media|movies|films|tv|shows|series|videos?|music|(audio)?books|podcasts|photos|pictures|downloads|torrents)$'
}

is_declared_media() {
	list_param "$p_media" | grep -qxF -- "$1"
}

# Print what ~ stands for in the files of a project that has no containers yet.
usual_home() {
	case $object in
	/home/*) echo "$object" | cut -d / -f 1-3 ;;
	*) echo "$HOME" ;;
	esac
}

volumes_directory() {
	echo "$(docker info -f '{{.DockerRootDir}}')/volumes"
}

# store_for NAME: print the directory for a part's data, from which a rename can put it in place.
store_for() {
	case $1 in
	/*) store_of "$(nearest_directory "${1%/*}")/." ;;
	-) echo "$data_dir" ;;
	*) store_of "$(volumes_directory)/." ;;
	esac
}

# new_fetched_set: make an incomplete data set without parts, and set $id and $index.
new_fetched_set() {
	chosen_store=$data_dir new_set "$dir/fetched" incomplete -
	read -r id <"$dir/fetched"
	index=$data_index/$id
	true >"$index/parts"
	true >"$index/names"
}

# add_part NAME: add it to that data set, and set $place. The caller may prepare its data in $place.stage.
add_part() {
	local store original="$1"
	store=$(store_for "$1")
	open_store "$store"
	place=$store/$id.$(($(wc -l <"$index/parts") + 1))
	among '/*' "$1" || original=-
	printf '%s\t%s\n' "$place" "$original" >>"$index/parts"
	printf '%s\n' "$1" >>"$index/names"
	sync "$index/parts"
}
