#!/bin/sh
# Keeps the .deb files of the installed and the previous versions, since archives drop a version when they get the next.
# Below, a version is written NAME=VERSION, with the name as apt prints it.
#
#   $kept/*.deb        named as in apt's cache. Its time says when the version was last seen installed, if ever.
#   $kept/updates/ID   the simulation of a step that has begun
#   $kept/missed       the installed versions that the last fetch could not keep
#
# A step does not wait for a fetch. Files arrive by a rename, and the next try corrects what both have kept in excess.

kept=$var/packages
kept_max_kib=2097152
dpkg_info=/var/lib/dpkg/info
native=$(dpkg --print-architecture 2>/dev/null) || true
no_archives='-o Dir::Etc::SourceList=/dev/null -o Dir::Etc::SourceParts=/dev/null -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache='

# Put the version before each line of standard input, which begins with the name of its file.
with_versions() {
	awk -v native="$native.deb" 'split($1, part, "_") == 3 {
		gsub(/%3a/, ":", part[2])
		foreign = part[3] == native || part[3] == "all.deb" ? "" : ":" substr(part[3], 1, length(part[3]) - 4)
		print part[1] foreign "=" part[2], $0 }'
}

# Print "VERSION FILE BYTES TIME" for each kept file.
kept_files() {
	find "$kept" -maxdepth 1 -type f -name '*.deb' -printf '%f %s %T@\n' 2>/dev/null | with_versions
}

# Print "VERSION SOURCE" for each installed package.
installed_versions() {
	dpkg-query -W -f '${Package}_${Version}_${Architecture}.deb ${db:Status-Status} ${source:Package}\n' | with_versions |
		awk '$3 == "installed" { print $1, $4 }'
}

# Copy the versions from standard input that have no kept file.
not_kept() {
	grep -vxF "$(kept_files | cut -d ' ' -f 1)" || true
}

# Copy the versions from standard input that the package lists do not have. One call of apt can take a second.
not_offered() {
	local versions
	versions=$(cat)
	{
		echo "$versions" | cut -d = -f 1 | xargs -r apt-cache madison | grep 'Packages$' || true
		echo "$versions"
	} | awk '$2 == "|" { offered[$1 "=" $3]; next } NF && !($1 in offered)'
}

# prefer_kept [again]: copy apt's arguments from standard input, with the kept files in place of the versions that are not
# installed, or of all. If no file is missing, hide the archives from apt, which could wait for one that does not answer,
# and its cache, whose files it does not verify.
prefer_kept() {
	{
		kept_files | sed 's/^/kept /'
		[ $# != 0 ] || installed_versions | sed 's/^/installed /'
		cat
	} | awk -v kept="$kept" -v hide="$no_archives" '$1 == "kept" { argument[$2] = kept "/" $3; next }
		$1 == "installed" { argument[$2] = $2; next }
		$1 in argument { print argument[$1]; next }
		{ print; missing += /=/ }
		END { if (!missing) print hide, "-o Dir::Cache::Archives=" kept "/cache" }'
}

update_id() {
	old simulation | sum | cut -c 1-16
}

# Print the old versions of the latest step, and then its new ones.
latest_versions() {
	# shellcheck disable=SC2016 # a program for awk
	find "$kept/updates" -type f -printf '%T@ %p\n' | sort -n | sed -n '$s/^[^ ]* //p' |
		xargs -r -d '\n' awk '$2 != "-" { print $1 "=" $2 } $3 != "-" { new = new $1 "=" $3 "\n" } END { printf "%s", new }'
}

# Print "VERSION FILE BYTES TYPE:HASH" for those versions on standard input that the lists have. In an empty
# directory, apt leaves none out.
listed_files() {
	(cd "$scratch/partial" && xargs -r apt-get -q --print-uris download 2>/dev/null) |
		awk '$4 ~ /^SHA(256|512):[0-9a-f]+$/ && $2 ~ /^[a-z0-9][^\/]*[.]deb$/ { print $2, $3, $4 }' | with_versions
}

# was_installed FILE: true if dpkg has installed its package from this file in apt's cache. Nobody can set the time of
# a file's last change, and that must lie before the installation. Its checksums and scripts must be those that dpkg has.
was_installed() {
	local info="$dpkg_info/${1%%_*}" architecture="${1##*_}" parts='md5sums preinst postinst prerm postrm' part
	[ -e "$info.list" ] || info=$info:${architecture%.deb}
	[ -O "$archives/$1" ] && [ -n "$(find "$archives/$1" ! -perm /022 ! -cnewer "$info.list" 2>/dev/null)" ] || return
	# shellcheck disable=SC2086 # a list of words
	[ "$(dpkg-deb --info "$archives/$1" $parts 2>/dev/null | sum)" = "$(for part in $parts; do cat "$info.$part" 2>/dev/null || true; done | sum)" ]
}

# Print "VERSION FILE BYTES TYPE:HASH cached" for those installed versions on standard input whose file is still in apt's cache.
# The hash is taken first, so that it belongs to the file that was tested.
cached_versions() {
	local version file bytes hash
	{
		cat
		find "$archives/" -maxdepth 1 -type f -name '[a-z0-9]*.deb' ! -name '*[![:graph:]]*' -printf '%f %s\n' 2>/dev/null | with_versions | sort
	} | awk 'NF == 1 { wanted[$1]; next } $1 in wanted' |
		while read -r version file bytes; do
			if hash=$(sum <"$archives/$file") && was_installed "$file"; then
				echo "$version $file $bytes SHA256:$hash cached"
			fi
		done
}

# Print how much the files may take: the limit, or a quarter of the space that would be free without them. A disk that
# fills up takes no room away, since the files may exist nowhere else, and a review may have promised a rollback with them.
room_kib() {
	local used room
	used=$(kept_files | awk '{ kib += int($3 / 4096) * 4 + 4 } END { print kib + 0 }')
	room=$((($(free_kib "$([ ! -d "$kept" ] || echo "$kept")") + used) / 4))
	room=$((room > used ? room : used))
	if listed never "$kept"; then
		room=0
	fi
	echo $((room < kept_max_kib ? room : kept_max_kib))
}

# Copy the lines "VERSION FILE BYTES ..." from standard input while there is room for them.
fitting() {
	awk -v room="$(room_kib)" '(kib = int($3 / 4096) * 4 + 4) <= room { room -= kib; print }'
}

# Copy the step's old versions from standard input, except those that it will keep from apt's cache.
not_cached() {
	local versions cached
	versions=$(cat)
	cached=$(echo "$versions" | cached_versions)
	if [ -n "$cached" ]; then
		cached=$({ kept_files | grep -F "$(old simulation | awk '{ print $1 "=" $2 " \n" $1 "=" $3 " " }')" || true; echo "$cached"; } | fitting)
	fi
	echo "$versions" | grep -vxF "$(echo "$cached" | cut -d ' ' -f 1)" || true
}

# Print the lines of kept_files and $scratch/listed that fit. The latest step comes first, beginning with what is here. Then what was
# replaced in the last days, then the installed versions from small to large, and last the one previous version of each package.
choose_files() {
	{
		latest_versions | sed 's/^/latest /'
		sed 's/^/installed /' "$scratch/installed"
		kept_files | sort -k 4,4nr
		cat "$scratch/listed"
	} | awk -v recent=$(($(date +%s) - copy_days * 86400)) '{ name = $($1 ~ /=/ ? 1 : 2); sub(/=.*/, "", name) }
		$1 == "latest" { place[$2] = NR; next }
		$1 == "installed" { installed[$2]; has_package[name]; next }
		seen[$1]++ { next }
		{ is_previous = !($1 in installed) && $4 > 0 && name in has_package && !replaced[name]++ }
		$1 in place { print $5 ? 1 : $4 ~ /^SHA/ ? 2 : 0, place[$1], $0; next }
		$1 in installed { print 4, $3, $0; next }
		$4 > recent { print 3, NR, $0; next }
		is_previous { print 5, NR, $0 }' | sort -k 1,1n -k 2,2n | cut -d ' ' -f 3- | fitting
}

# take_file PATH BYTES TYPE:HASH: keep the file if it is the one in the lists. apt's account may have written
# it, so test a copy that only root can reach.
take_file() {
	local copy="$kept/new.$$" digest
	[ -f "$1" ] && [ ! -h "$1" ] || return
	timeout 600 head -c "$2" "$1" >"$copy" || true
	case $3 in
	SHA512:*) digest=$(sha512sum <"$copy") ;;
	*) digest=$(sha256sum <"$copy") ;;
	esac
	if [ "${digest%% *}" != "${3#*:}" ]; then
		rm -f "$copy"
		return 1
	fi
	sync "$copy" && mv "$copy" "$kept/${1##*/}" && touch -c -d @0 "$kept/${1##*/}"
}

# Get the files in $scratch/chosen that are not kept yet, from apt's cache or else from the archive.
fetch_files() {
	local version file bytes hash
	grep ' SHA' "$scratch/chosen" | while read -r version file bytes hash _; do
		take_file "$archives/$file" "$bytes" "$hash" || echo "$version $file $bytes $hash"
	done >"$scratch/absent"
	cut -d ' ' -f 1 "$scratch/absent" | (cd "$scratch/partial" && xargs -r timeout 1200 apt-get -q download) >/dev/null 2>&1 || true
	while read -r version file bytes hash; do
		take_file "$scratch/partial/$file" "$bytes" "$hash" || true
		rm -f "$scratch/partial/$file"
	done <"$scratch/absent"
}

# apt_scratch [TEMPLATE]: make a directory, and print its name. apt needs root for the archive's credentials, and gives it up
# only if its own account can write the files. As in apt's cache, that account gets "partial" inside a directory of
# root's, so that it cannot replace it.
apt_scratch() {
	local made
	made=$(mktemp -d "$@") || return
	chmod 711 "$made"
	mkdir -m 700 "$made/partial"
	chown _apt "$made/partial" 2>/dev/null || true
	echo "$made"
}

# keep_files COMMAND: keep the files of the versions that it prints, and remove those that are no longer needed or do not fit.
keep_files() {
	local scratch wanted listed
	mkdir -p "$kept/updates" "$kept/cache" || return
	find "$kept" "${var%/*}" -maxdepth 1 \( -path "$kept/new.*" -o -path "$var.fetch.*" \) -mtime +0 -exec rm -rf {} +
	find "$kept/updates" -type f -mtime +"$history_days" -delete
	# This is on the disk whose room is known.
	scratch=$(apt_scratch "$var.fetch.XXXXXX") || return
	installed_versions | cut -d ' ' -f 1 >"$scratch/installed"
	wanted=$("$1" | cut -d ' ' -f 1 | not_kept)
	listed=$(echo "$wanted" | listed_files)
	{
		echo "$listed"
		echo "$wanted" | grep -xFf "$scratch/installed" | grep -vxF "$(echo "$listed" | cut -d ' ' -f 1)" | cached_versions
	} | awk NF >"$scratch/listed"
	# On a full disk, the lists above may be cut short.
	if [ -s "$scratch/installed" ] && choose_files >"$scratch/chosen"; then
		kept_files | cut -d ' ' -f 2 | grep -vxF "$(cut -d ' ' -f 2 "$scratch/chosen")" | (cd "$kept" && xargs -r rm -f --)
		fetch_files
	fi
	kept_files | awk -v kept="$kept" 'NR == FNR { installed[$1]; next } $1 in installed { print kept "/" $2 }' "$scratch/installed" - |
		xargs -r -d '\n' touch -c
	rm -rf "$scratch"
}

# Record the step for a revert, and keep both sides of it. An update does not fail for lack of these files.
keep_step() {
	mkdir -p "$kept/updates"
	old simulation >"$kept/updates/$(update_id)"
	keep_files latest_versions || true
}

# The runner starts this phase a few times a day. Requests that arrive together can each start one.
do_fetch() {
	mkdir -p "$kept"
	exec 9<"$kept"
	flock 9
	find "$own_lists" -maxdepth 0 -mtime +0 -exec rm -rf {} + 2>/dev/null || true
	keep_files installed_versions
	installed_versions | cut -d ' ' -f 1 | not_kept >"$kept/missed"
}
