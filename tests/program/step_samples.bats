#!/usr/bin/env bats
# The shipped step types review the hosts in steps/samples, and their facts are worded on the bastion.

load ../tools/case.sh

setup()
{
	start_case
	export TZ=UTC
	rm "$tmp/data/steps"
	ln -s "$src/runbooks" "$tmp/data"
	"$src/tests/tools/step-sample" install "$tmp/data/steps" "$tmp/root"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops" || exit
	printf 'estate: e\nhosts:\n  a: {transport: local, scratch_dir: %s}\n' "$tmp/box" >fleet.yml
	git add -A && git commit -qm "an estate"
}

check_sample() { "$src/tests/tools/step-sample" check "$opsdeck" "$tmp/root" "$1"; }

@test "each sample gets its review" {
	local sample failed=
	for sample in "$src"/steps/samples/*.yml; do
		check_sample "$sample" || failed+=" ${sample##*/}"
	done
	is "$failed" ''
}

@test "other wording changes no script on a host, and no code or warning in a review" {
	local sample=$src/steps/samples/package-security.yml before
	check_sample "$sample"
	before=$(find "$tmp" -path '*/steps/package' -exec cat {} + | sha256sum)
	"$opsdeck" server stop
	sed -Ei '/^facts:/,$ s/^(    [a-z-]+: ).*/\1Reworded/' "$tmp/data/steps/package.yml"
	sed -E 's/^(  (note|warn) [a-z-]+: |  key [a-z-]+: Rollback: ).*/\1Reworded/' "$sample" >"$tmp/reworded.yml"
	check_sample "$tmp/reworded.yml"
	is "$(find "$tmp" -path '*/steps/package' -exec cat {} + | sha256sum)" "$before"
	lacks "$before" "$(sha256sum </dev/null)"
}
