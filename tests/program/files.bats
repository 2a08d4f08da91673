#!/usr/bin/env bats
# Any file: watching, edits, and references that follow a change.

load ../tools/case.sh
load ../tools/files.sh

setup()
{
	start_case
	make_files_estate
}

@test "a group's pattern is watched, and the host sends only what differs" {
	is "$(cat "refs/b/files$tmp/both/x.conf")" one
	lacks "$(cat refs/b/files/MANIFEST)" x.log
	is_ok files b
	echo two >"refs/b/files$tmp/both/x.conf"
	commit_and_accept
	has "$(drift files b)" "+ | one"
	adopt >/dev/null

	step="one step for a group"
	id=$(propose "{file: $tmp/both/x.conf, hosts: pair, edit: [{new: \"two\n\"}], reason: r}")
	review "$id"
	has "$view" "1-2. a b: file write"
	"$opsdeck" proposal withdraw "$id" -m seen >/dev/null
}

@test "a revert follows a rename, and leaves the new host of the old name alone" {
	change "$(edit plain one two)"
	first=$id
	"$opsdeck" host rename a old --yes >/dev/null
	sed -i "s,^hosts:,&\n  a: {transport: local}," fleet.yml
	commit_and_accept
	id=$(propose "{title: 'fleet: rename old to b', reason: r, steps: [{file: $box/plain, host: old, content: three}]}")
	must_commit "$id" old
	later=$id
	id=$(propose "{revert: $first}")
	review "$id"
	has "$view" "$later changed old:"
	must_commit "$id" old
	is "$(cat "$box/plain" "refs/old/files$box/plain" | xargs)" 'one one'

	step="an adoption"
	echo 'size 2' >"$tmp/settings"
	sweep
	adopt old settings >/dev/null
	adoption=$(git rev-parse HEAD)
	long=old$(printf %060d 0)
	"$opsdeck" host rename old "$long" --yes >/dev/null
	id=$(propose "{revert: '$adoption'}")
	review "$id"
	has "$view" "refs/$long/settings"
	lacks "$view" 'lost too'
}

@test "an edit changes a file and its reference, if it fits" {
	step="an edit changes a file, and its reference in the same commit"
	change "$(edit plain one two)"
	is "$(cat "$box/plain")" two
	is "$(git show "HEAD:refs/a/files$box/plain")" two
	has "$(git log -1 --format=%B)" "Proposal: $id"
	is_ok
	must_commit "$(propose "{revert: $id}")" a
	is "$(cat "$box/plain" "refs/a/files$box/plain")" "one
one"

	step="an edit must fit, and be of the present text"
	refused 2 "does not occur" change "$(edit plain three four)"
	refused 2 "more than once" change "$(edit compose db x)"
	id=$(propose "{title: t, reason: r, steps: [$(edit plain one two)]}")
	echo "by hand" >>"$box/plain"
	refused 5 "has changed since this was proposed" "$opsdeck" proposal review "$id"

	step="drift that an edit keeps is shown"
	chmod 664 "$box/plain"
	change "$(edit plain one two)"
	has "$view" "has DRIFTED, and this becomes its reference too: \`+by hand\`, mode 0664, not 0644"
	is_ok

	step="a change that is rolled back leaves the references alone"
	id=$(propose "{title: t, reason: r, steps: [$(edit plain two three)], verify: [{command: [/bin/false], host: a}]}")
	approve "$id" a >/dev/null 2>&1 || true
	is "$(proposal_state "$id") $(head -n 1 "refs/a/files$box/plain")" "rolled-back two"
}

@test "a file that is gone already does not block the other steps" {
	echo stray >"$box/stray"
	# If the directory is missing too, the step needs root.
	other=$box/missing/stray
	[ "$(id -u)" = 0 ] || other=$box/other
	id=$(propose "{title: t, reason: r, steps: [{file: $box/stray, host: a, do: remove},
		{file: $other, host: a, do: remove}, {file: $box/new, host: a, content: one}]}")
	rm "$box/stray"
	has "$("$opsdeck" proposal review "$id" </dev/null | tr -s ' \n' ' ')" "nothing to remove; if it is watched, its reference is dropped"
	approve "$id" a >/dev/null
	is "$(proposal_state "$id") $(cat "$box/new")" "committed one"
	is_ok

	step="a revert does not invent the files"
	id=$("$opsdeck" proposal revert "$id" | grep -o '^P-[0-9]*')
	approve "$id" a >/dev/null
	[ ! -e "$box/stray" ] && [ ! -e "$box/new" ] || fail "a file is left"

	step="a rollback does not either"
	id=$(propose "{title: t, reason: r, steps: [{file: $box/stray, host: a, do: remove}, {file: $other, host: a, do: remove}],
		verify: [{command: [/bin/false], host: a}]}")
	approve "$id" a >/dev/null 2>&1 || true
	is "$(proposal_state "$id")" rolled-back
	[ ! -e "$box/stray" ] || fail "the rollback has made the file"

	step="nor does it remove a file that has appeared since"
	id=$(propose "{title: t, reason: r, steps: [{file: $box/stray, host: a, do: remove}],
		verify: [{command: [/bin/cp, $box/plain, $box/stray], host: a}, {command: [/bin/false], host: a}]}")
	approve "$id" a >/dev/null 2>&1 || true
	cmp "$box/plain" "$box/stray" || fail "the rollback has removed the file"
}

@test "a long file is scanned, reviewed and changed like a short one" {
	seq -f 'line %g of a text that is long enough' 600 >"$box/long"
	chmod 644 "$box/long"
	new=$(seq -f 'line %g of a text that is long enough' 600 | sed 's/^line 300 .*/the middle/; s/$/\\n/' | tr -d '\n')
	said=$(propose_file a "$box/long" "${new}password=Zx81kq0PaaTr5\\n" 2>&1) && fail "a secret was taken: $said"
	has "$said" "harmless: true"

	id=$(propose_file a "$box/long" "$new")
	review "$id"
	has "$view" "-line 300 "
	has "$view" "+the middle"
	lacks "$view" "line 100 "
	approve_reviewed "$id" a >/dev/null
	is "$(sed -n '300p; $=' "$box/long" | xargs)" "the middle 600"
}

@test "a written file is watched from then on, and no longer once it is removed" {
	change "{file: $tmp/new, host: a, content: one, mode: \"0640\"}" 'verify: [{check: files, host: a}]'
	has "$(cat refs/a/files.watch)" "$tmp/new"
	is_ok
	chmod 600 "$tmp/new"
	has "$(drift)" "mode 0640 -> 0600"
	change "{file: $tmp/new, host: a, do: remove}"
	lacks "$(git ls-files refs; cat refs/a/files/MANIFEST)" "$tmp/new"
	[ ! -e refs/a/files.watch ] || fail "it is still watched"
	is_ok

	step="a file that is no longer watched is not missing"
	change "{file: $tmp/other, host: a, content: one}"
	git rm -q refs/a/files.watch
	commit_and_accept
	is_ok
}

@test "lines follow their file, but earlier drift stays drift" {
	echo "tcp 666" >>"$tmp/listeners"
	change "{file: $tmp/settings, host: a, content: \"size 2\n\"}"
	is "$(grep -v '^#' refs/a/settings | sort | xargs)" "size 2 tcp 22"
	has "$(drift settings)" "+ | tcp 666"
	has "$("$opsdeck" proposal show "$id")" "update the reference of settings"
	change "{command: [/bin/true], host: a}" 'verify: [{check: settings, host: a, announce: "tcp"}]'
	lacks "$(cat refs/a/settings)" 666

	step="an announced line is adopted, and no other"
	listen="{command: [/bin/cp, $tmp/more, $tmp/listeners], host: a}"
	printf 'tcp %s\n' 22 80 8080 >"$tmp/more"
	change "$listen" 'verify: [{check: settings, host: a, announce: "80"}]'
	is "$(grep -v '^#' refs/a/settings | sort | xargs)" "size 2 tcp 22 tcp 80"
	id=$(propose "{title: t, reason: r, steps: [$listen], verify: [{check: settings, host: a, announce: \"443\"}]}")
	refused 1 "no line with \`443\` has changed" approve "$id" a
}

@test "equal contents and odd names do not confuse the list" {
	touch "$box/empty" "$box/empty.env"
	adopt >/dev/null
	is_ok
	truncate -s 2M "$box/a\\nentry public 81a4 0 0 \\0057forged"
	lacks "$(drift)" "file | forged"
}
