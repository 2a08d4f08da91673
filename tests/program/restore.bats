#!/usr/bin/env bats
# The short proposal {restore: CHECK, host: HOST}: the server fills in the steps, and names what it leaves out.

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
	rm "$tmp/box/lost"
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

	step="what cannot be restored does not block the rest"
	review "$(propose '{restore: config, host: a}')"
	has "$(tr -s ' \n|' ' ' <<<"$view")" "NOT RESTORED: a:$tmp/etc/a?b (its name"
	has "$(approve_reviewed P-2 a)" committed
	is "$(cd "$tmp/etc" && echo * && cat link)" $'a b conf link\nright'
	"$opsdeck" sweep >/dev/null
	refused 2 "cannot restore a:$tmp/etc/a?b: its name" propose '{restore: config, host: a}'
}

@test "links and directories come back on a reinstalled host, and the new ones go" {
	[ "$(id -u)" = 0 ] || skip 'path steps need root'
	mkdir -m 750 "$tmp/etc/sites"
	echo right >"$tmp/etc/sites/shop"
	ln -s "$tmp/etc/conf" "$tmp/etc/sites/moved"
	"$opsdeck" sweep >/dev/null
	adopt >/dev/null
	listing() { (cd "$tmp/etc" && find . -printf '%p %y %m %l\n' | sort); }
	before=$(listing)
	rm -r "$tmp/etc/sites"
	ln -sf elsewhere "$tmp/etc/link"
	mkdir -p "$tmp/etc/new/deep"
	touch "$tmp/etc/new/deep/file"
	ln -s conf "$tmp/etc/default"
	"$opsdeck" sweep >/dev/null
	has "$(approve "$(propose '{restore: config, host: a}')" a)" committed
	is "$(listing)" "$before"
}

@test "more files than one proposal can have are restored in parts" {
	adopt >/dev/null
	touch "$tmp"/etc/stray{100..169}
	"$opsdeck" sweep >/dev/null
	has "$("$opsdeck" proposal show "$(propose '{restore: config, host: a}')" | tr -s ' \n|' ' ')" "NOT RESTORED: a:$tmp/etc/stray164 (there are too many"
}

@test "a file that its host refuses is left out, with the reason" {
	adopt >/dev/null
	echo wrong | tee "$tmp/box/edited" "$tmp/box/fine" >"$tmp/box/open"
	ln "$tmp/box/edited" "$tmp/second-name"
	ln "$tmp/box/open" "$tmp/third-name"
	"$opsdeck" sweep >/dev/null
	review "$(propose '{restore: files, host: a}')"
	has "$(tr -s ' \n|' ' ' <<<"$view")" "$tmp/box/open (its host refuses"
	has "$(approve_reviewed P-1 a)" committed
	is "$(cat "$tmp"/box/{edited,fine,open} | xargs)" 'wrong right wrong'
	"$opsdeck" sweep >/dev/null
	refused 5 "more than one name" propose '{restore: files, host: a}'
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
