#!/usr/bin/env bats
# Which part of a change is reverted, and with which data. apt and Compose are stand-ins; tests/lab/test_package_revert.sh
# and tests/lab/test_data.sh have the real ones.

load ../tools/case.sh
load ../tools/updates.sh

setup()
{
	start_case
	make_updates_estate
	ln -s "$src/runbooks" "$tmp/data"
	cat >>"$tmp/data/steps/package.sh" <<-'END'
		do_show() { echo "revert revert all update=0123456789abcdef"; }
	END
	sed -i '/^include:/d' "$tmp/data/steps/compose.yml"
	cat >"$tmp/data/steps/compose.sh" <<-'END'
		do_show() { echo "revert up $object services=app"; }
		do_apply() { echo "result data=20260101-000000"; }
	END
}

# review_revert ARG...: propose with these arguments of `proposal revert`, and review that.
review_revert()
{
	id=$("$opsdeck" proposal revert "$@")
	id=${id%% *}
	review "$id"
}

@test "an update is reverted whole or by package, and those versions are skipped" {
	publish a app lib tool
	sweep
	approve P-1 a
	review_revert P-1
	has "$view" "package revert all update=0123456789abcdef"
	has "$view" "app=2, lib=2, tool=2"
	refused 2 "choose from app, lib, tool" "$opsdeck" proposal revert P-1 other
	refused 2 "saved no data" "$opsdeck" proposal revert P-1 --old-data

	step="one package, by the agent"
	id=$(propose '{revert: P-1, only: lib}' --agent luna)
	review "$id"
	has "$view" "package revert lib update="
	has "$view" "updates_skip: [lib=2]"
	approve_reviewed "$id" a
	sweep
	has "$("$opsdeck" get updates | grep lib)" skipped

	step="a second one keeps the first skip"
	review_revert P-1 tool
	has "$view" "lib=2, tool=2"
}

@test "a version is skipped even if its package is named like a secret" {
	printf 'Inst %s [1] (1:4.13+dfsg1-1 Debian:12/stable [all])\n' passwd base-passwd libsecret-1-0 python3-secretstorage libpam-pwquality \
		node-token libcrypt-passwdmd5-perl python3-apikey debian-archive-keyring >"$tmp/a/apt"
	sed -i 's/name 1 2/name 1 1:4.13+dfsg1-1/' "$tmp/data/steps/package.sh"
	sweep
	approve P-1 a
	review_revert P-1
	approve_reviewed "$id" a
	sweep
	is "$("$opsdeck" get updates | grep -c skipped)" 9
}

@test "a revert keeps today's data, unless the old data is chosen" {
	approve "$(propose '{title: t, reason: r, steps: [{compose: /srv/shop, do: up, host: a}, {compose: /srv/shop2, do: up, host: a}]}')" a
	review_revert P-1
	has "$view" "/srv/shop keeps today's data"
	lacks "$view" "data=2026"

	step="one application, with its old data"
	review_revert P-1 shop --old-data
	has "$view" "data=20260101-000000"
	lacks "$view" shop2
	refused 2 "data must be old" propose '{revert: P-1, data: new}'
	refused 2 "only must be" propose '{revert: P-1, only: []}'
}

@test "the images that a revert takes back are skipped" {
	digest=sha256:0123456789ab$(printf '0%.0s' {1..52})
	echo "do_show() { echo \"revert update \$object from=x\${#p_from}:2 to=x:1@$digest\"; }" >>"$tmp/data/steps/compose.sh"
	mkdir checks/image-updates
	sed 's/^applies:.*/applies: everywhere/; s/argv: .*/argv: [\/bin\/true]/; /sudo: true/d' "$src/checks/image-updates/check.yml" >checks/image-updates/check.yml
	commit_and_accept
	approve "$(propose "{compose: /srv/shop, do: update, host: a, reason: r, from: 'web:1.0,lab:5000/proxy,db:16@$digest',
		to: 'web:1.1@$digest,lab:5000/proxy@$digest,db:16@$digest'}")" a
	review_revert P-1
	has "$view" "The new versions are skipped"
	approve_reviewed "$id" a
	is "$(git show HEAD:fleet.yml | grep -o 'image_skip: [^]]*' | tr -d "\"'")" 'image_skip: [web:1.1, lab:5000/proxy:latest@0123456789ab, db:16@0123456789ab'

	step="to undo that revert leaves the skips alone, also a later one"
	reverted=$id
	approve "$(propose "{compose: /srv/other, do: update, host: a, reason: r, from: 'dash:1', to: 'dash:2@$digest'}")" a
	review_revert "$("$opsdeck" proposal list --all | grep -o '^P-[0-9]*' | sort -V | tail -n 1)"
	approve_reviewed "$id" a
	review_revert "$reverted"
	lacks "$view" fleet.yml
	approve_reviewed "$id" a
	has "$(git show HEAD:fleet.yml)" dash:2
}

@test "a skip that an update has lifted comes back with its revert" {
	publish a app
	approve "$(propose '{param: updates_skip, add: app=2, host: a}')" repo
	id=$(propose '{title: t, reason: r, steps: [{param: updates_skip, value: [], host: a}, {package: all, do: upgrade, host: a}]}')
	approve "$id" a
	lacks "$(git show HEAD:fleet.yml)" app=2
	review_revert "$id"
	approve_reviewed "$id" a
	has "$(git show HEAD:fleet.yml)" app=2
}

@test "a host can offer to remove kernels, but nothing else" {
	printf '%s\n' 'Running 6.1.0-3-amd64' 'Booted 6.1.0-2-amd64' '0 upgraded, 0 newly installed' 'Unneeded linux-image-6.1.0-1-amd64 1' |
		tee "$tmp/a/apt" | sed 's/1-amd64 1/1-amd64,openssh-server 1/' >"$tmp/b/apt"
	sweep
	is "$("$opsdeck" proposal list --all | grep -c 'Remove old kernels')" 1
	review P-1
	has "$view" "package remove linux-image-6.1.0-1-amd64"
}
