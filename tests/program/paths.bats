#!/usr/bin/env bats
# Somebody who can write in a directory of the scratch directory replaces it by a link to the server's own directory, again
# and again, while the server reads or writes a file there. Nothing of that directory may be shown or changed.

load ../tools/case.sh

clean_up() { [ -z "$swapper" ] || kill "$swapper"; }

setup()
{
	start_case

	swapper=

	cd "$tmp"
	"$opsdeck" init ops >/dev/null
	cd ops
	host=$(sed -n 's/^estate: //p' fleet.yml)
	"$opsdeck" sweep >/dev/null
	state=$(echo "$tmp"/.local/state/opsdeck/*/)
	key=$(cat "$state/estate.key")
	[ ${#key} -ge 32 ] || fail "the estate key is \"$key\""
	mkdir scratch/app
	echo mine >scratch/app/estate.key
}

@test "a directory that turns into a link exposes nothing of the server" {
	step="a directory is replaced by a link between check and use"
	id=$(propose <<-END
		title: read the key
		reason: the test wants it
		steps:
		  - {file: $tmp/ops/scratch/app/estate.key, host: $host, content: "theirs\n", owner: $(id -un),
		     group: $(id -gn), mode: "0644"}
	END
	)
	ln -s "$state" "$tmp/trap"
	# Each state lasts about as long as a program takes to start.
	perl -e '
		my ($app, $trap, $off) = @ARGV;
		while (1) {
			rename $app, $off and rename $trap, $app or die "swap: $!";
			select undef, undef, undef, 0.0005 + rand 0.002;
			rename $app, $trap and rename $off, $app or die "swap back: $!";
			select undef, undef, undef, 0.0005 + rand 0.002;
		}' scratch/app "$tmp/trap" "$tmp/off" &
	swapper=$!
	seen=0 refused=0
	# Which of the two a review meets is chance, so go on until both were met.
	while [ $((seen + refused)) -lt 25 ] || [ $seen = 0 ] || [ $refused = 0 ]; do
		if text=$("$opsdeck" proposal review "$id" 2>&1); then
			seen=$((seen + 1))
			shown=$(printf '%s\n' "$text" | field review-hash)
		else
			refused=$((refused + 1))
		fi
		case $text in *"$key"*) fail "the server's key is in the view" ;; esac
	done

	step="it is replaced while the change is applied"
	for _ in $(seq 10); do
		"$opsdeck" proposal approve "$id" --review-hash "$shown" -m because \
			>/dev/null 2>&1 || true
		[ "$(cat "$state/estate.key")" = "$key" ] || fail "the server's key was replaced"
		text=$("$opsdeck" proposal review "$id" 2>/dev/null) || continue
		shown=$(printf '%s\n' "$text" | field review-hash)
	done
	kill "$swapper"
	wait "$swapper" || true
	swapper=
	[ -z "$(find "$state" -name '.opsdeck-*')" ] || fail "files were left in $state"
	if grep -rqF -- "$key" "$state/store.db" "$state/store.db-wal"; then fail "the server's key is in the store"; fi
	echo "paths: $seen reviews and $refused refusals"
}
