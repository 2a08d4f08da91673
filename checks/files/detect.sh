#!/bin/sh
# Finds the configuration that Traefik, Caddy and nginx in Docker mount from the host. Root opens no file, and follows
# no link in a mount. It reports "mounted PATH ACCESS" and "private FILE" to src/cli/enrol/watch_mounted.c.

# Each line of the input is the path of a file below `source`, which the container sees at `target`. Print those that
# people write. Certificates and keys are left out, and so is what Nginx Proxy Manager and Caddy save for themselves.
# shellcheck disable=SC2016 # not for this shell
select_files='
{ path = target substr($0, length(source) + 1) }
/[^A-Za-z0-9_.\/:@+=-]/ || path ~ /\/[.]|[.](pem|crt|cer|der|csr|key|p12|pfx|log)$|acme[^\/]*[.]json$/ { next }
program == "nginx" && path ~ /^\/(etc\/nginx|config\/nginx|data\/nginx\/custom|(usr\/local|opt)\/.*nginx\/conf)\/.*([.]conf$|[.]template$|sites-)|\/nginx[.]conf$/ &&
	!(generated && path ~ /^\/etc\/nginx\/conf[.]d\//)
program == "caddy" && (tolower(path) ~ /[.\/]caddyfile$|[.]caddy$|\/caddy[.]json$/ || (path ~ /^\/etc\/caddy\// && path !~ /\/(cert[a-z]*|ssl|tls|data|pki)\/|autosave/))
program == "traefik" && path ~ /[.](ya?ml|toml)$/ && path !~ /\/plugins/'

# The account nobody runs this. Redaction would leave a certificate in a file, and the hashes of Traefik's digestAuth.
# shellcheck disable=SC2016 # not for this shell
print_open='
for file; do
	if [ -r "$file" ] && [ -r "${file%/*}/" ]; then
		echo open "$file"
		head -c 1048576 "$file" | grep -qiE -e "-----BEGIN |digestauth" && echo private "$file"
	fi
done'

# The input is the output of print_open, and then "found PATH" for every file. In a directory, a pattern stands for
# all files with the same suffix, so that a new one is noticed, and a key beside them is not watched.
# shellcheck disable=SC2016 # not for this shell
print_patterns='
$1 == "open" { is_open[$2] = 1 }
$1 == "private" { print $2, "private" }
$1 == "found" {
	pattern = $2
	if (pattern != source && match(pattern, /[.](conf|template|ya?ml|toml|caddy)$/)) {
		suffix = substr(pattern, RSTART)
		sub(/[^\/]*$/, "*" suffix, pattern)
	}
	closed[pattern] += !is_open[$2]
}
END { for (pattern in closed) print pattern, closed[pattern] ? "closed" : "open" }'

# is_writable PATH: succeed if any container has a writable mount of it, or of a directory above it.
is_writable() {
	printf '%s\n' "$mounts" | awk -v path="$1/" '$2 == "true" && index(path, $3 "/") == 1 { found = 1 } END { exit !found }'
}

# docker-gen writes conf.d, and so does the image of nginx if it has templates.
has_generator() { # PID
	grep -qsx docker-gen /proc/[0-9]*/comm || printf '%s\n' "$mounts" | grep -q "^$1 .* /etc/nginx/templates"
}

# report_mount PROGRAM PID SOURCE TARGET
report_mount() {
	local source files generated='' pattern access
	source=$(readlink -f "$3")
	if is_writable "$3" && has_generator "$2"; then
		generated=yes
	fi
	files=$(timeout 2 find "$source" -xdev -maxdepth 4 -name '*[[:cntrl:]]*' -prune -o -type f -print |
		awk -v program="$1" -v source="$source" -v target="$4" -v generated="$generated" "$select_files" | head -n 200)
	if [ -z "$files" ]; then
		return
	elif [ "$source" != "$3" ] && ! is_trusted "$3"; then
		note "$3 is not watched: another account can change a link in its path"
		return
	fi
	# shellcheck disable=SC2086 # the names have no blanks or patterns
	{
		(as_account nobody 5 sh -c "$print_open" sh $files)
		printf 'found %s\n' $files
	} | awk -v source="$source" "$print_patterns" | sort | while read -r pattern access; do
		if [ "$access" = private ]; then
			say private "$pattern"
			continue
		elif [ "$access" = closed ] && { is_writable "$pattern" || is_writable "$3"; }; then
			access=writable
		fi
		say mounted "$pattern" "$access"
	done
}

# proxy_in PID: print the name of the proxy that runs in the container of this process.
proxy_in() {
	local process
	for process in $proxies; do
		# shellcheck disable=SC3013 # dash and BusyBox ash have -ef
		if [ "${process%comm:*}ns/mnt" -ef "/proc/$1/ns/mnt" ]; then
			echo "${process##*:}"
			return
		fi
	done
}

# Ask Docker only while it runs, since the question would start it.
if [ "$(id -u)" != 0 ] || [ ! -e /run/docker.pid ]; then
	exit 0
fi
proxies=$(grep -HsxE 'nginx|caddy|traefik' /proc/[0-9]*/comm) || exit 0
# Each line is PID WRITABLE SOURCE TARGET. A path with a blank or a line break is in no line.
# shellcheck disable=SC2016 # not for this shell
mounts=$(timeout 10 docker ps -q | xargs -r timeout 10 docker inspect -f '{{$pid := .State.Pid}}{{range .Mounts}}
{{if eq .Type "bind"}}{{$pid}} {{.RW}} {{printf "%q %q" .Source .Destination}}{{end}}{{end}}' |
	grep -E '^[0-9]+ [a-z]+( "[A-Za-z0-9_./:@+=-]+"){2}$' | tr -d '"')

printf '%s\n' "$mounts" | while read -r pid _ source target; do
	program=$(proxy_in "$pid")
	case $program:$target in
	:* | *:/usr/lib* | *:/usr/share/* | *:/var/www* | *:/var/log* | *:/proc* | *:/sys* | *:/dev*) ;;
	nginx:/etc/* | nginx:/config* | nginx:/data | nginx:/data/nginx* | nginx:*nginx*conf* | caddy:* | traefik:*)
		report_mount "$program" "$pid" "$source" "$target"
		;;
	esac
done
