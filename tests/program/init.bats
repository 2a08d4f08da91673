#!/usr/bin/env bats
# `opsdeck init` with the hosts of other tools' files. Needs no network and no root.

load ../tools/case.sh

clean_up() { "$opsdeck" --repo "$tmp/again" server stop >/dev/null 2>&1 || true; }

# want STATUS TEXT ARGS...: what opsdeck says with these.
want()
{
	code=$1 text=$2
	shift 2
	rc=0
	said=$("$opsdeck" "$@" </dev/null 2>&1) || rc=$?
	[ "$rc" = "$code" ] || fail "opsdeck $*: status $rc, not $code: $said"
	has "$said" "$text"
}

make_inventory()
{
	mkdir -p inv/host_vars inv/group_vars
	printf '[web]\nw1\nw2 ansible_user=Max\n' >inv/hosts
	printf 'ansible_host: 192.0.2.5\nansible_port: 2222\n' >inv/host_vars/w1.yml
	printf 'ansible_port: 2200\nansible_user: dba\n' >inv/group_vars/db.yml
	printf '[db]\ndb[1:2] ansible_host=192.0.2.9\n' >inv/ini-named.yml
	printf '#!/bin/sh\ntouch %s/ran\necho "{\\"s\\": {\\"hosts\\": [\\"s1\\"]}}"\n' "$tmp" >inv/script
	chmod +x inv/script
}

setup()
{
	start_case

	unset ANSIBLE_CONFIG

	mkdir -p "$tmp/data/checks" "$tmp/data/runbooks" "$tmp/.ssh/conf.d"
	cd "$tmp"

	me=$(id -un)
	cat >.ssh/config <<-END
		Include conf.d/*
		UseKeychain yes
		Host Web1 web2 *.old !x
		  HostName %h.example.org
		Host web1
		  User wrong
		Host web2
		  User $me.x
		Host own
		  User $me
		Host example.org
		  User git
		Host a,b -oProxyCommand=touch\ $tmp/ran "x y"
		Match originalhost nas exec "test -n '\$HOME'"
		  Port 2222
		Match final host web2.example.org
		  Port 24
	END
	printf 'Host nas\n  HostName 192.0.2.9\n  ProxyJump web1\n' >.ssh/conf.d/nas
	chmod 600 .ssh/config .ssh/conf.d/nas
}

@test "the hosts of an ssh_config are imported, and more are added later" {
	want 0 "and 4 hosts" init ssh --from-ssh-config=.ssh/config
	has "$said" "config:5: web1 appears twice"
	has "$said" "config:11: example.org: the login git"
	has "$said" "config:13: \"a,b\" cannot be a host's name"
	has "$said" "config:13: \"-oProxyCommand=touch $tmp/ran\" cannot be"
	want 0 "5 hosts, 0 checks" repo validate ssh
	fleet=$(cat ssh/fleet.yml)
	has "$fleet" "  nas:
    address: 192.0.2.9
    port: 2222
    read: $me
    apply: $me
    enrolled: false
  web1:
    address: web1.example.org
    read: $me
    apply: $me
    enrolled: false
  web2:
    address: web2.example.org
    port: 24
    read: $me.x"
	printf 'Host nas pve\n  User root\nHost a\n  User max.muster\n' >new
	want 0 "added 2 hosts" init ssh --from-ssh-config=new
	has "$(cat ssh/fleet.yml)" "$fleet
  pve:
    address: pve
    read: root
    apply: root
    enrolled: false
  a:
    address: a
    read: max.muster
    apply: max.muster
    enrolled: false"
	want 0 "7 hosts, 0 checks" repo validate ssh
	(cd ssh && want 0 "has all of these hosts already" init --from-ssh-config=../new)
	want 0 "and 4 hosts" init --from-ssh-config .ssh/config ssh2
	printf 'Host dns pihole\n  HostName 192.0.2.53\n' >aliases
	want 0 "pihole is another name of dns" init one --from-ssh-config=aliases
	want 0 "2 hosts" repo validate one
	[ ! -e ran ] || fail "a name of the file ran as an option of ssh"
}

@test "errors in an ssh_config are reported, and nothing in it runs" {
	want 2 "not both" init x --from-ssh-config --from-ansible y
	want 4 "nosuch" init x --from-ssh-config=nosuch
	mkdir here
	(cd here && want 0 "and 4 hosts" init --from-ssh-config=../.ssh/config)
	want 2 "not empty" init --from-ssh-config
	printf 'Host a b\n  Port\n' >bad
	want 2 ": bad line 2: " init x --from-ssh-config bad
	printf 'Include %s/loop\n' "$tmp" >loop
	want 2 "loop:1: Include is nested deeper" init x --from-ssh-config loop
	printf 'Host a\n  Port 1\nHost b\n  HostName %%z\n' >half
	want 0 "and 1 host
" init some --from-ssh-config=half
	has "$said" "left out: b: "
	PATH=/nowhere want 4 "ssh, which is not installed" init x --from-ssh-config bad
	[ ! -e x ] || fail "a file that cannot be read left a directory"
	[ ! -e ran ] || fail "a name of the file ran as an option of ssh"
}

@test "without a file, what ssh reads by itself is imported" {
	# Without a file: what ssh reads by itself, which looks for the home in passwd.
	echo "$me:x:0:0::$tmp:/bin/sh" >passwd
	# In a user namespace, root could not enter a source tree in somebody's private home directory.
	if [ "$(id -u)" = 0 ]; then namespaces=-m; else namespaces=-rm; fi
	unshare $namespaces mount --bind passwd /etc/passwd 2>/dev/null || skip 'it needs a mount namespace'
	rc=0
	# Hide /etc/ssh: in a user's namespace root's files belong to nobody, and ssh refuses them.
	# shellcheck disable=SC2016 # the inner shell's $0
	said=$(unshare $namespaces sh -ec '
		mount --bind passwd /etc/passwd
		mount -t tmpfs none /etc/ssh
		"$0" init own --from-ssh-config' "$opsdeck" 2>&1) || rc=$?
	has "$rc $said" "0 "
	has "$said" "and 4 hosts"
	has "$(cat own/fleet.yml)" "    port: 24
    read: $me.x"
}

@test "the output of ansible-inventory is imported without Ansible" {
	# What `ansible-inventory --list` prints is enough, wherever it was run.
	cat >list.json <<-'END'
		{"_meta": {"hostvars": {"web1": {"ansible_host": "192.0.2.5", "ansible_port": 24, "pw": "secret"}}},
		 "all": {"children": ["prod"]}, "prod": {"children": ["web"]}, "web": {"hosts": ["web1", "localhost"]}}
	END
	PATH=/nowhere want 0 "and 1 host
" init list --from-ansible list.json
	has "$said" "list.json: localhost: it is this machine"
	lacks "$said" secret
	fleet=$(cat list/fleet.yml)
	has "$fleet" "  web1:
    address: 192.0.2.5
    port: 24
    labels: [prod, web]"
	lacks "$fleet" secret
	want 0 "all good" repo validate list
	printf 'Host a\n  Port 1\nHost b\n  HostName %%z\n' >half
	"$opsdeck" init some --from-ssh-config=half
	PATH=/nowhere want 0 "added 1 host" init some --from-ansible list.json
	said=$("$opsdeck" init stdin --from-ansible - <list.json 2>&1) || fail "no list is taken from stdin"
	has "$said" "and 1 host
"
}

@test "a script of an inventory does not run without --run" {
	make_inventory
	PATH=/nowhere want 4 "ansible-inventory -i inv/hosts --list >hosts.json" init x --from-ansible inv/hosts
	want 3 "inv/script is a script: with --run" init x --from-ansible inv
	want 2 "name a directory" init --from-ansible inv
	[ ! -e inv/fleet.yml ] || fail "the inventory became an ops repo"
	want 2 "--run requires --from-ansible" init x --run
	want 4 "nosuch" init x --from-ansible nosuch
	[ ! -e ran ] || fail "a script of the inventory ran without --run"
	[ ! -e x ] || fail "a file that cannot be read left a directory"
}

@test "Ansible's older names and settings count, and its syntax errors have a line" {
	command -v ansible-inventory >/dev/null || skip 'ansible-core is not installed'
	mkdir -p "$tmp/ansible/group_vars"
	cd "$tmp/ansible"
	unset ANSIBLE_CONFIG
	printf '%s\n' '[defaults]' 'inventory = hosts.ini' 'verbosity = 1' 'remote_user = steward' 'remote_port = 2200' >ansible.cfg
	printf '%s\r\n' '[home]' 'attic ansible_ssh_host=192.0.2.21 ansible_ssh_user=kim ansible_ssh_port=22' \
		'cellar ansible_host=192.0.2.22 ' 'shed ansible_host=192.0.2.23:2222' '[nodes]' 'pve[1:3].example' >hosts.ini
	echo 'ansible_user: root' >group_vars/nodes.yml
	want 0 "shed: the address 192.0.2.23:2222 has a port" init ../imported --from-ansible
	fleet=$(tr -d '\n' <../imported/fleet.yml | tr -s ' ')
	has "$fleet" "attic: address: 192.0.2.21 read: kim"
	has "$fleet" "cellar: address: 192.0.2.22 port: 2200 read: steward"
	has "$fleet" "pve3.example: address: pve3.example port: 2200 read: root"

	printf 'all:\n  hosts:\n\tattic:\n      ansible_host: 192.0.2.21\n' >hosts.yml
	want 2 "hosts.yml:3" init ../x --from-ansible=hosts.yml
	lacks "$said" --run
	printf '\xef\xbb\xbf[home]\nattic\n' >hosts.ini
	want 2 "byte order mark" init ../x --from-ansible=hosts.ini
}

@test "an inventory is read with Ansible" {
	command -v ansible-inventory >/dev/null || skip 'ansible-core is not installed'
	make_inventory
	want 0 "and 5 hosts" init run --from-ansible inv --run
	[ -e ran ] || fail "the script did not run with --run"
	rm ran inv/script
	want 0 "and 4 hosts" init --from-ansible inv text
	fleet=$(cat text/fleet.yml)
	has "$fleet" "  db2:
    address: 192.0.2.9
    port: 2200
    read: dba
    apply: dba
    labels: [db]
    enrolled: false
  w1:
    address: 192.0.2.5
    port: 2222
    labels: [web]
    enrolled: false
  w2:
    address: w2
    read: Max"
	want 0 "all good" repo validate text

	printf 'plugin: constructed\n' >inv/plugin.yml
	want 2 "inv/plugin.yml (scripts and the settings of plugins need --run)" \
		init x --from-ansible inv
	rm inv/plugin.yml
	# shellcheck disable=SC2016 # it is no variable
	printf '$ANSIBLE_VAULT;1.1;AES256\n3333\n' >inv/group_vars/web.yml
	want 0 "left out: all of group_vars and host_vars" init vault --from-ansible inv

	# An ansible.cfg that others can write names a program to run.
	mkdir open
	chmod 777 open
	printf '[defaults]\nvault_password_file = ./run\n' >open/ansible.cfg
	printf '#!/bin/sh\ntouch %s/ran\necho x\n' "$tmp" >open/run
	chmod +x open/run
	(cd open && want 0 "ansible.cfg in this directory, because others can write it" init ../open2 --from-ansible ../inv)
	[ ! -e ran ] || fail "somebody else's ansible.cfg ran a program"
	[ ! -e x ] || fail "a file that cannot be read left a directory"
}

@test "the state of an earlier repository at the same path must be moved away" {
	want 0 "again" init again
	git -C again commit -q --allow-empty -m "a commit that the next repo lacks"
	want 0 "1 host" sweep --repo again
	# Another repository at the same path: what an earlier one left is in the way until somebody moves it.
	"$opsdeck" --repo again server stop
	rm -rf again
	want 0 "again" init again
	want 1 "move the state of the old one away: mv $tmp/.local/state/opsdeck/" sweep --repo again
	eval "${said##*old one away: }"
	want 0 "1 host" sweep --repo again
}

@test "a bare repository gets a first commit" {
	git init -q --bare -b main bare.git
	want 0 'has a first commit' init bare.git
	lacks "$(git -C bare.git show main:fleet.yml main:policy.yml)" scratch
	want 0 'nothing was changed' init bare.git
}
