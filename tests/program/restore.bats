#!/usr/bin/env bats
# The short proposal {restore: CHECK, host: HOST}: the server fills in the steps, or says all that is missing.

load ../tools/case.sh

setup()
{
	start_case

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/config "$tmp/box" "$tmp/etc"
	cp -r "$src/checks/files" "$src/checks/reachable" checks
	sed "s|DIR|$tmp/etc|" "$src/tests/tools/tar_check.yml" >checks/config/check.yml
	cat >fleet.yml <<-END
		estate: restore
		hosts:
		  a: {transport: local, scratch_dir: $tmp/box}
		  b: {transport: local, without: [files]}
	END
	git add -A && git commit -qm "an estate"
	umask 022
	for f in box/edited box/lost box/open box/fine etc/conf; do echo right >"$tmp/$f"; done
	chmod 0600 "$tmp/box/open"
	ln -s conf "$tmp/etc/link"
	"$opsdeck" sweep >/dev/null
}

@test "there must be a reference, and a drift" {
	refused 2 "a: there is no reference yet" propose '{restore: files, host: a}'
	adopt >/dev/null
	"$opsdeck" sweep >/dev/null
	refused 2 "a: the last sweep found no drift" propose '{restore: files, host: a}'
	refused 2 "c: not in fleet.yml" propose '{"restore": "files", "host": "c"}'
	refused 2 "no check" propose '{restore: nothing, host: a}'
	refused 2 "does not compare files" propose '{restore: reachable, host: a}'
	refused 2 "" propose '{restore: files, hosts: []}'
	refused 2 steps propose '{restore: files, host: a, steps: []}'
}

@test "content, a lost file, a mode and a stray file are restored" {
	adopt >/dev/null
	echo wrong | tee "$tmp/box/edited" "$tmp/box/stray" "$tmp/etc/conf" "$tmp/etc/stray" >"$tmp/etc/a b"
	rm "$tmp/box/lost" "$tmp/etc/link"
	chmod 0666 "$tmp/box/open"
	"$opsdeck" sweep >/dev/null
	has "$(propose '{restore: files, host: a, reason: my words}')" P-1
	review P-1
	has "$view" "my words"
	has "$view" "On a: files must be ok"
	lacks "$view" box/fine
	has "$(approve_reviewed P-1 a)" committed
	is "$(cd "$tmp/box" && stat -c '%n %a' -- * | paste -sd,)" "edited 644,fine 644,lost 644,open 600"
	is "$(sort -u "$tmp"/box/*)" right

	step="one message says all that is missing"
	refused 2 "a, b: fix $tmp/etc/link by hand" propose '{restore: config, hosts: [a, b]}'
	has "$said" 'a b" by hand'
}

@test "a placeholder never overwrites the secret that it stands for" {
	adopt >/dev/null
	line='password=[secret-0123456789ab]'
	id=$(propose "{title: t, reason: r, steps: [{file: $tmp/box/fine, host: a, mode: '0644', content: '$line'}]}")
	refused 2 "does not match any secret" "$opsdeck" proposal review "$id"
	echo "$line" >"refs/a/files$tmp/box/fine"
	git commit -qam "a reference without its secret"
	accept >/dev/null
	"$opsdeck" sweep >/dev/null
	refused 2 "keeps no copy" propose '{restore: files, host: a}'
}
