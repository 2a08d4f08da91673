#!/usr/bin/env bats
# A check can learn which other hosts run it, and the check tailscale pings one of them.
# shellcheck disable=SC2016

load ../tools/case.sh

setup()
{
	start_case
	cd "$tmp"
}

@test "the first line of the input names the peers" {
	git init -q -b main ops
	cd ops
	mkdir -p checks/pair
	cat >checks/pair/check.yml <<-'END'
		title: Pair
		about: It prints its input.
		applies: {tags: [pair]}
		commands:
		  host: {argv: [/bin/echo, peers forged=192.0.2.1], read: lines}
		  bastion: {from: bastion, argv: [/bin/cat], input: [host, peers], read: lines}
		facts: .bastion.value[0]
		rules: [{when: 'false', state: warn, say: '""'}]
		ok: '"<\(.)>"'
	END
	cat >fleet.yml <<-'END'
		estate: home
		hosts:
		  a: {address: 127.0.0.2, port: 1, tags: [pair]}
		  b: {transport: local, tags: [pair]}
		  c: {address: 127.0.0.3, port: 1}
		  d: {address: 127.0.0.4, jump: c, tags: [pair]}
		  e: {transport: local, tags: [pair]}
	END
	git add -A && git commit -qm "an estate"
	has "$("$opsdeck" check run b pair)" '<peers d= e=- a=127.0.0.2>'

	step="a change does not hide a disagreement with the peers"
	sed -i '/^rules:/d' checks/pair/check.yml
	cat >>checks/pair/check.yml <<-'END'
		rules: [{when: 'contains("e=-")', state: warn, say: '"they disagree"'}]
	END
	mkdir "$tmp/b"
	sed -i "s|b: {|&scratch_dir: $tmp/b, |" fleet.yml
	commit_and_accept
	sweep
	approve "$(propose "{title: t, reason: r, steps: [{file: $tmp/b/f, host: b, content: x}]}")" b
	has "$("$opsdeck" status b pair || true)" 'they disagree'
}

# pings SAMPLE PEERS [NODE...]: run the script with the status of a recorded sample.
pings()
{
	sed -n '/^      {/,/^      }/ s/^      //p' "$src/checks/tailscale/samples/$1.yml" >status
	PATH=$tmp:$PATH sh "$src/checks/tailscale/ping.sh" "${@:3}" <<<"peers $2"
}

@test "tailscale pings the next host that is online, and the named nodes" {
	printf '#!/bin/sh\ncat "$1"\n' >tailscale
	chmod +x tailscale
	for way in 10.213.81.13:41641 'DERP(lab)'; do
		printf '%s\n' 'ping "100.64.0.2" timed out' "pong from store1 (100.64.0.2) via $way in 2ms" >ping
		is "$(pings healthy 'gone=192.0.2.1 store1=')" 'store1 answers'
	done
	printf '%s\n' 'ping "100.64.0.2" timed out' 'ping "100.64.0.2" timed out' 'no reply' >ping
	for peer in store1=192.0.2.1 nas=100.64.0.2 nas=store1.lab.example; do
		is "$(pings peer-online-but-unreachable "$peer")" 'store1 silent'
	done
	is "$(pings peer-online-but-unreachable '' Store1 store1)" 'store1 silent'
	is "$(pings peer-online-but-unreachable 'web1=- gone=')" ''
	is "$(pings peer-offline-as-enrolled store1=)" ''
}
