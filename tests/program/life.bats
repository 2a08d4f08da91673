#!/usr/bin/env bats
# A host is renamed, moves and is removed, with real sshds on loopback. tests/lab/test_life.sh has the part with sudo.

load ../tools/case.sh

clean_up() { "$src/tests/lab/loopback" stop "$tmp/sshd"; }
host() { "$opsdeck" host "$@" --from-ssh-config="$tmp/.ssh/config" </dev/null; }
state_of() { "$opsdeck" status "$1" "$2" --json | json_field state; }

make_estate()
{
	cd "$tmp"
	mkdir -p .ssh things data/checks/tree
	echo one >things/list
	cp -R "$src/checks/reachable" data/checks
	cat >data/checks/tree/check.yml <<-END
		title: Tree
		about: Files with a reference.
		applies: {tags: [here]}
		detect: {paths: [$tmp/things]}
		commands: {tree: {argv: [/usr/bin/tar, --numeric-owner, -cf, "-", -C, $tmp, things], read: tar}}
		facts: '{}'
		ok: '"fine"'
		metrics: [{name: answer, unit: count, value: "42"}]
		baseline: {type: tree, from: tree, root: $tmp}
	END
	LOOPBACK_EXTRA="SetEnv HOME=$tmp" "$src/tests/lab/loopback" 2 "$tmp/sshd"
	# Only the Host lines know the key.
	install -m 600 sshd/ssh_config .ssh/config
	"$opsdeck" init ops >/dev/null
	cd ops
	host enrol h000 h001 --no-sudo --yes >/dev/null
	cat >>fleet.yml <<-END
		groups:
		  both: [h000, "h001"] # a comment
		  one: [h000]
	END
	cat >policy.yml <<-END
		rules:
		  - {name: careful, hosts: [h000], action: forbid}
		  - name: both
		    hosts: [h001, h000]
		    action: typed
	END
	echo "- {check: tree, hosts: [h000], items: [/x], state: drift, until: $(date -d +30days +%F), reason: r}" >exceptions.yml
	printf -- '---\nhosts: [h000]\n---\nh000 is old.\n' >memory/old.md
	commit_and_accept
	echo two >../things/list
	sweep
	"$opsdeck" silence h000 tree -m later >/dev/null
}

setup()
{
	start_case
}

@test "a host is renamed, moves and is removed" {
	make_estate
	step='what cannot be renamed'
	refused 2 'a host or a group already' host rename h000 h001 --yes
	refused 2 'is not a name' host rename h000 'Sh op' --yes
	refused 2 'does not read 123 as a name' host rename h000 123 --yes
	refused 2 'use --yes' host rename h000 shop
	echo '# mine' >>policy.yml
	refused 5 'policy.yml has edits' host rename h000 shop --yes
	git checkout -q policy.yml

	step='references, history, metrics, silences and rules follow'
	refused 0 'shop: enrolled' host rename h000 shop --yes -m 'it sells things'
	is "$(git status --short; echo refs/*)" 'refs/h001 refs/shop'
	has "$(cat fleet.yml)" 'both: [shop, "h001"] # a comment'
	has "$(cat fleet.yml)" 'sudo: none'
	lacks "$(cat policy.yml exceptions.yml)" h000
	is "$(sed -n '2p; 4p' memory/old.md)" 'hosts: [shop]
h000 is old.'
	sweep
	is "$(state_of shop tree)" drift
	has "$("$opsdeck" history shop)" 'drift'
	lacks "$("$opsdeck" history)" 'no longer watched'
	has "$("$opsdeck" metrics shop)" answer
	has "$("$opsdeck" silence list | grep later)" shop

	step='a server that starts afresh finds the old Host line'
	"$opsdeck" server stop >/dev/null
	sweep
	is "$(state_of shop reachable)" ok
	refused 5 'its machine is now shop' host remove h000 --yes

	step='a host that is not enrolled shows, and an enrolled one cannot be hidden so'
	sed -i 's/^hosts:/&\n  h000: {address: 127.0.0.1, port: 1, enrolled: false}/' fleet.yml
	commit_and_accept
	has "$("$opsdeck" status)" 'not watched before'
	refused 5 'h000 is not enrolled' "$opsdeck" sweep h000
	refused 0 '' host remove h000 --yes
	lacks "$said" 'it is also shop'
	sed -i 's/^  h001:/&\n    enrolled: false/' fleet.yml
	refused 2 'h001 has been enrolled' "$opsdeck" repo validate .
	git checkout -q fleet.yml

	step='at a new address, the host key is known already'
	sed -i '/^  h001:/,/^  [a-z]/s/address: .*/address: localhost/' fleet.yml
	VISUAL=true "$opsdeck" repo edit -m moved --yes >/dev/null
	sweep
	is "$(state_of h001 reachable)" ok
	known=$(echo "$tmp"/.local/state/opsdeck/*/known_hosts)
	sed -i "/^.127.0.0.1.:$(cat ../sshd/h001/port) /d" "$known" ../sshd/known_hosts
	refused 0 'h001: enrolled' host enrol h001 --no-sudo --yes
	has "$said" '+    address: 127.0.0.1'

	step='a jump host stays'
	sed -i 's/^  h001:/&\n    jump: shop/' fleet.yml
	commit_and_accept
	refused 5 'h001 is reached through shop' host remove shop --yes
	sed -i 's/jump: shop/behind: shop/' fleet.yml
	commit_and_accept

	step='a host that is down leaves the fleet, and is cleaned later'
	mv ../sshd/key ../sshd/key.away
	refused 1 'shop could not be cleaned' host remove shop --yes
	has "$said" 'opsdeck host remove shop` again'
	is "$(git status --short; git grep -l shop; git ls-files refs/shop)" memory/old.md
	is "$(cat policy.yml)" 'rules:
  - name: both
    hosts: [h001]
    action: typed'
	lacks "$(cat "$known")" ":$(cat ../sshd/h000/port) "
	mv ../sshd/key.away ../sshd/key
	printf '%s\n' 'ssh-ed25519 MINE max' 'restrict ssh-ed25519 OURS opsdeck-read' >../.ssh/authorized_keys
	host remove shop --yes >/dev/null 2>&1 || true # this machine may be enrolled itself
	is "$(cat ../.ssh/authorized_keys)" 'ssh-ed25519 MINE max'
	refused 4 'never had a host' host remove nobody --yes
}

@test "a key takes the place of the earlier one" {
	mkdir "$tmp/.ssh"
	cd "$tmp"
	keys=.ssh/authorized_keys
	set_key() { sh "$src/src/host/set_key.sh" "$1" 'ssh-ed25519 NEW'; }
	line='restrict,command="gate" ssh-ed25519 NEW opsdeck-read'
	printf '%s\n' 'restrict,port-forwarding ssh-ed25519 NEW opsdeck-read' 'command="a b" ssh-ed25519 NEW by hand' \
		'ssh-ed25519 OLD opsdeck-apply' | tee ${keys}2 >$keys
	printf 'ssh-ed25519 MINE max' >>$keys
	is "$(set_key "$line"; set_key "$line"; cat $keys ${keys}2)" "ssh-ed25519 MINE max
$line"
	is "$(set_key ''; cat $keys)" 'ssh-ed25519 MINE max'
}

@test "another node watches the cluster's files when the first is removed" {
	git init -q -b main "$tmp/cluster"
	cd "$tmp/cluster"
	node() { echo "  $1: {transport: replay, replay: $tmp, watch: [/etc/pve/priv/authorized_keys${2:+, $2}]}"; }
	{
		printf '%s\n' 'estate: e' hosts:
		node pve1 '/etc/pve/corosync.conf, /etc/pve/storage.cfg, /etc/hosts'
		node pve2
		node lone /etc/pve/corosync.conf
	} >fleet.yml
	git add -A && git commit -qm cluster
	sweep

	step='with two clusters, it says what to do'
	refused 0 'give one of them these entries' "$opsdeck" host remove lone --yes
	step='with one, it does it'
	refused 0 'pve2 takes over' "$opsdeck" host remove pve1 --yes
	is "$(git show HEAD:refs/pve2/files.watch | grep ^/ | xargs)" '/etc/pve/corosync.conf /etc/pve/storage.cfg'
}
