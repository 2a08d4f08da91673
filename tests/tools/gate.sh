# shellcheck shell=sh
# What the tests of the gate share: an ops repo with two hosts, which are never contacted.
# `home` has no sudo, and `web1` has a runner.
# The caller sets $lib to the directory of the gate.

# write_check NAME TAG COMMAND...
write_check()
{
	mkdir -p "checks/$1"
	{
		printf '%s\n' 'title: t' 'about: a' "applies: {tags: [$2]}" 'facts: .' 'ok: .' \
			"rules: [{when: 'false', state: warn, say: .}]" commands:
		shift 2
		printf '  %s\n' "$@"
	} >"checks/$1/check.yml"
}

# name_of TEXT: the name of the entry whose first line has the text.
name_of() { grep -hF -B 1 -e "$1" "$lib/list" "$lib/list-root" | sed -n 's/^entry_\(.*\)() {$/\1/p'; }

# run_request LINE...
run_request() { printf '%s\n' "1 run $marker" "$@" end; }

# copy_runner DIRECTORY: a runner that keeps all its files there. The first review makes it.
copy_runner()
{
	review "$(propose_file here "$tmp/x" x)"
	cp -R "$tmp"/.local/state/opsdeck/*/runner/here "$1"
}

make_gate_estate()
{
	marker=0123456789abcdef0123456789abcdef

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops" || exit
	write_check plain plain 'id: {argv: [/usr/bin/id, -un], read: lines}' \
		'cat: {argv: [/usr/bin/cat], read: lines}' 'env: {argv: [/usr/bin/env], read: lines}'
	write_check mighty mighty 'who: {argv: [/usr/bin/whoami], sudo: true, read: lines}'
	mkdir boundary checks/files
	cp "$src/checks/files/check.yml" "$src/checks/files/detect.sh" checks/files
	echo 'may unit restart a.service' >boundary/web1
	cat >fleet.yml <<-END
		estate: gate
		hosts:
		  here: {transport: local}
		  home: {address: 127.0.0.1, port: 1, read: max, apply: max, sudo: none, tags: [plain], watch: [$tmp/watched]}
		  web1: {address: 127.0.0.1, port: 2, read: daemon, apply: bin, tags: [plain]}
	END
	git add -A
	git commit -qm 'an estate'
}
