# shellcheck shell=bash
# What every lab test shares: the build on the bastion, an estate of some hosts that is watched and adopted, and short
# words for asking. Sourced by test_*.sh, each called with a build directory. Each test has a lab of its own, so they
# run side by side; with OPSDECK_LAB=NUMBER it uses that lab and leaves its hosts up.
set -euo pipefail

lab_dir=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
lab=$lab_dir/lab
build=$(cd -- "${1:?usage: $0 BUILD_DIR}" && pwd)
all_hosts=(bastion node1 node2 store1 web1) # a test may have fewer
checks=()                                    # and fewer checks than there are; fewer are much faster
deadline=2m                                  # for each host of a sweep; shorter if a test waits for it
tmp=$(mktemp -d)
healing=() screens=() screen_of='' own_lab=''

say() { printf '%s\n' "$*"; }
fail()
{
	[ -z "${screen_of:-}" ] || screen_print | cat -s >&2
	printf 'FAIL: %s\n' "$*" >&2
	exit 1
}
# For a daemon of the lab that misbehaves without any part of opsdeck being involved.
skip()
{
	say "$*"
	exit 77
}

# ---- the lab

# A test may define this anew, to stop what it started on this machine.
clean_up() { :; }

at_exit()
{
	local rc=$? fault screen login
	set +e
	clean_up
	for screen in "${screens[@]}"; do tmux -L "$screen" kill-server 2>/dev/null; done
	for fault in "${healing[@]}"; do "$lab" heal "$fault" >/dev/null 2>&1; done
	if [ "$rc" != 0 ] && [ "$rc" != 77 ]; then
		say "--- the server's last words"
		"$lab" exec bastion journalctl -u opsdeck --no-pager -n 8 -o cat
	fi
	for login in "$tmp"/*.login; do ssh -F /dev/null -S "$login" -O exit bastion 2>/dev/null; done
	[ -z "$own_lab" ] || "$lab" clean
	rm -rf "$tmp"
	exit "$rc"
}
trap at_exit EXIT

# The first number that nobody holds the lock of; what a run that was killed has left there goes.
lab_take()
{
	local n
	for ((n = 1; n < 100; n++)); do
		exec 8>"/run/lock/opsdeck-lab-$n"
		flock -n 8 || continue
		export OPSDECK_LAB=$n
		own_lab=yes
		"$lab" clean
		return 0
	done
	fail "no free lab"
}

lab_up()
{
	local rc=0
	[ -n "${OPSDECK_LAB:-}" ] || lab_take
	"$lab" up "${all_hosts[@]}" || rc=$?
	[ $rc = 0 ] || exit $rc
	ssh_config=$("$lab" dir)/ssh_config
	known_hosts=$("$lab" dir)/known_hosts
}

on() { "$lab" exec "$@"; }

# Breaks FAULT, and heals it when the test ends in between.
break_it()
{
	healing+=("$1")
	"$lab" break "$1" || skip "the lab could not cause the fault $1"
}
heal_it()
{
	local left=() fault
	"$lab" heal "$1" || skip "the lab could not heal the fault $1"
	for fault in "${healing[@]}"; do [ "$fault" = "$1" ] || left+=("$fault"); done
	healing=("${left[@]}")
}

as_options=()
# From now on, `as` logs each user in only once, so later changes of their groups have no effect.
keep_logins() { as_options+=(-o ControlMaster=auto -o "ControlPath=$tmp/%r.login" -o ControlPersist=10m); }

# as USER CMD...: a real login at the bastion, in the user's clone where there is one.
as()
{
	local user=$1
	shift
	# shellcheck disable=SC2029 # quoted for the other side
	ssh -F "$ssh_config" -o BatchMode=yes "${as_options[@]}" "$user@bastion" \
		"cd ops 2>/dev/null; $(printf '%q ' "$@")"
}
deck() # USER ARGS...
{
	local user=$1
	shift
	as "$user" opsdeck "$@"
}

run_opsdeck() { deck "${who:-max}" "$@"; }
# shellcheck source=tests/tools/operator.sh
. "$lab_dir/../tools/operator.sh"

# by_key USER ARGS...: ssh as the server's account, with that user's key
by_key()
{
	local user=$1
	shift
	ssh -F "$ssh_config" -o BatchMode=yes -i "$("$lab" dir)/keys/$user" "$@"
}
git_by_key() # USER ARGS...
{
	local user=$1
	shift
	GIT_SSH_COMMAND="ssh -F $ssh_config -o BatchMode=yes -i $("$lab" dir)/keys/$user" \
		git -c user.name="$user" -c user.email="$user@lab.example" "$@"
}

# ---- asking

# holds TEXT PATTERN WHAT
holds() { grep -Eq -- "$2" <<<"$1" || fail "$3: no /$2/ in: $1"; }
lacks() { ! grep -Eq -- "$2" <<<"$1" || fail "$3: /$2/ in: $1"; }
same() { [ "$1" = "$2" ] || fail "$3: '$1', not '$2'"; }

# refused STATUS WHAT CMD...: it must end with that exit status; what it said is in $said.
refused()
{
	local want=$1 what=$2 rc=0
	shift 2
	said=$("$@" 2>&1 </dev/null) || rc=$?
	same "$rc" "$want" "$what ($said)"
}

# until_true SECONDS WHAT CMD...: SECONDS are enough on an idle machine; a busy one gets two minutes more.
until_true()
{
	local end=$((SECONDS + $1 + 120)) what=$2 tries=0
	shift 2
	until "$@" >/dev/null 2>&1; do
		((SECONDS < end)) || fail "waited in vain: $what"
		# Asking costs processor time, which the other stories need.
		if ((++tries < 10)); then sleep 0.1; else sleep 0.5; fi
	done
}

# json CODE...: of JSON on stdin (as d) the value of a Python expression
json() { /usr/bin/python3 -c "import json,sys; d=json.load(sys.stdin); print($1)"; }

# `opsdeck server info` also succeeds without a server.
server_answers() { deck max server info --json | json "d['role']"; }

finding() # HOST CHECK: "STATE SUMMARY"
{
	deck max status --all --json | json "next((f['state']+' '+str(f['summary'])
		for f in d['findings'] if f['host']=='$1' and f['check']=='$2'), 'none')"
}

proposal_is() { [ "$(proposal_state "$1")" = "$2" ]; }

# approve_apart ID OUTPUT STATUS [TYPED]: max's, for the background; its exit status goes to a file.
approve_apart()
{
	local rc=0
	approve_reviewed "$1" "${4:-web1}" >"$2" 2>&1 || rc=$?
	echo $rc >"$3"
}

# start_approval TYPED: of the proposal $id, as it was reviewed last, in the background.
# shellcheck disable=SC2154
start_approval()
{
	approve_reviewed "$id" "$1" >"$tmp/said" 2>&1 &
	approval=$!
}
# start_change TYPED <YAML: propose these steps, review them, and approve them in the background.
start_change()
{
	id=$({ printf 'title: A change\nreason: To be verified.\nrunbook: units\n' && cat; } | propose)
	review "$id"
	start_approval "$1"
}
# ends STATE [PATTERN]: wait for that approval, and leave its output in $said.
ends()
{
	wait "$approval" || true
	said=$(cat "$tmp/said")
	same "$(proposal_state "$id")" "$1" "$id ($said)"
	[ $# = 1 ] || holds "$said" "$2" "what the approver is told"
}

is_down() { "$lab" status "$1" | grep "^$1 .* down" >/dev/null; }
# boot HOST: once it is down, since a container does not start again by itself.
boot()
{
	until_true 60 "$1 is down" is_down "$1"
	"$lab" down "$1"
	"$lab" up "$1"
}

# ---- the build, installed

stage_tree()
{
	make -s -C "$build" install DEMO_PAST= DESTDIR="$tmp/stage" >"$tmp/install.log" 2>&1 || {
		tail -n 20 "$tmp/install.log"
		fail "make install"
	}
	say "staged: $(find "$tmp/stage" -type f | wc -l) files"
}

# A lab that is used again has a server and an estate already.
estate_wipe()
{
	on bastion sh -c 'systemctl stop opsdeck.service 2>/dev/null
		rm -rf /etc/opsdeck /var/lib/opsdeck /srv/ops.git* /home/*/ops /home/*/.local/state/opsdeck/*.moved'
}

install_build()
{
	stage_tree
	estate_wipe
	on bastion rm -rf /usr/local/share/opsdeck
	tar -C "$tmp/stage" --owner=0 --group=0 -cf - . | on bastion tar -C / -xf - --no-same-owner
	bindir=$(cd "$tmp/stage" && dirname "$(find . -type f -name opsdeck -perm -1 -print -quit)")
	bindir=${bindir#.}
	# shellcheck disable=SC2016 # the host's shell expands these
	[ ${#checks[@]} = 0 ] || on bastion sh -ec 'cd /usr/local/share/opsdeck/checks
		for c in */; do case " $1 reachable " in *" ${c%/} "*) ;; *) rm -r "$c" ;; esac; done' sh "${checks[*]}"
}

# ---- the estate

has_check() { [ ${#checks[@]} = 0 ] || [[ " ${checks[*]} " = *" $1 "* ]]; }

fleet_yml()
{
	local h
	printf 'estate: lab\nsweep: {every: 10m, parallel: 32, deadline: %s}\nhosts:\n' "$deadline"
	for h in "${all_hosts[@]}"; do
		printf '  %s:\n    address: %s\n' "$h" "$("$lab" addr "$h")"
		[ ${#checks[@]} -gt 0 ] || printf '    without: [load, pressure]\n' # the machine's, not the host's
		case $h in
		node*) printf '    tags: [linux, cluster]\n' ;;
		store1)
			printf '    tags: [linux, containers, backup]\n'
			printf '    params: {restic_repos: [{name: /srv/restic, password_file: /etc/restic/password}], '
			printf 'containers: [web, queue]}\n'
			;;
		web1)
			printf '    tags: [linux]\n    labels: [web]\n'
			! has_check units || printf '    params: {units: [nginx]}\n'
			;;
		*) printf '    tags: [linux]\n' ;;
		esac
	done
}

# boundary_of HOST: print its file boundary/HOST. A test may replace it.
boundary_of()
{
	[ "$1" != web1 ] || printf '%s\n' 'read /etc/sudoers.d/*' 'may file * /etc/sudoers.d/* owner=root group=root mode=0440' \
		'may unit reload nginx.service'
	echo 'inspect command'
}

# The repo in max's home, as people begin; `opsdeck setup` takes it over.
estate_repo()
{
	local h
	as max opsdeck init /home/max/ops >/dev/null
	fleet_yml >"$tmp/fleet.yml"
	"$lab" put bastion "$tmp/fleet.yml" /home/max/ops/fleet.yml max:max 0644
	for h in "${all_hosts[@]}"; do
		boundary_of "$h" | as max sh -ec "mkdir -p boundary; cat >boundary/$h"
	done
	as max sh -ec 'opsdeck repo validate . && git add -A && git commit -q -m "fleet: the lab"'
}

# The bastion, by `opsdeck setup` alone: max is the operator, vera a viewer, luna the agent. The hosts know the lab's
# keys, so these are there before.
estate_setup()
{
	local k
	for k in read apply; do "$lab" put bastion "$("$lab" dir)/keys/$k" "/etc/opsdeck/$k" root:root 0600; done
	as max sudo opsdeck setup --viewer vera --agent luna --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
	as max sh -ec 'git remote add origin file:///srv/ops.git
		git config remote.origin.uploadpack "sudo -u opsdeck git-upload-pack"
		git config remote.origin.receivepack "sudo -u opsdeck git-receive-pack"
		git fetch -q && git branch -q -u origin/main'
}

# The server's own repo, which nobody else can read directly.
ops_git() { on bastion runuser -u opsdeck -- git -C /srv/ops.git "$@"; }

lab_fingerprint() # HOST: of its ed25519 key
{
	awk -v a="$("$lab" addr "$1")" '$1 ~ "(^|,)" a "$" && $2 == "ssh-ed25519"' "$known_hosts" |
		ssh-keygen -lf - | awk '{ print $2 }'
}

estate_trust()
{
	local h
	for h in "${all_hosts[@]}"; do
		deck max proposal approve "key:$h" --fingerprint "$(lab_fingerprint "$h")" >/dev/null ||
			fail "trust $h"
	done
}

estate_sudoers()
{
	local h
	for h in "${all_hosts[@]}"; do
		deck max host sudoers "$h" --script | on "$h" sh || fail "the sudoers file of $h"
	done
}

# Let max log in from the bastion to every host, as a permit needs.
give_max_his_key()
{
	"$lab" put bastion "$("$lab" dir)/keys/max" /home/max/.ssh/id_ed25519 max:max 0600
	"$lab" put bastion "$known_hosts" /home/max/.ssh/known_hosts max:max 0600
}

estate_adopt() { adopt >/dev/null || fail adopt; }

# Everything up to a watched estate without drift. test_install looks at each step of it.
estate_make()
{
	lab_up
	estate_fill
}
estate_fill() # the same, in a lab that is up
{
	prepare_hosts
	install_build
	estate_repo
	estate_setup
	estate_trust
	estate_sudoers
	sweep
	estate_adopt
	sweep
}

# Runs before opsdeck first sees the hosts. A test may replace it.
prepare_hosts() { on web1 install -o root -g root -m 0440 /root/luna.sudoers /etc/sudoers.d/luna; }

# ---- signatures and the remote

# sign_with ssh|gpg: from now on max signs commits, with a new key. Call it after estate_make.
sign_with()
{
	# shellcheck disable=SC2016 # the bastion's shell expands these
	case $1 in
	ssh)
		as max sh -ec 'rm -f ~/signing; ssh-keygen -q -t ed25519 -N "" -f ~/signing
			echo "max@lab.example $(cat ~/signing.pub)" >~/allowed_signers
			git config --global gpg.ssh.allowedSignersFile ~/allowed_signers
			git config --global gpg.format ssh
			git config --global user.signingkey ~/signing.pub'
		;;
	gpg)
		as max sh -ec 'gpg -q --batch --yes --passphrase "" --quick-gen-key "Max <max@lab.example>" ed25519 sign never
			git config --global gpg.format openpgp
			git config --global user.signingkey max@lab.example'
		;;
	esac
	as max git config --global commit.gpgsign true
}

# Give the ops repo a remote that has its commits: the account `forge` on the bastion, which the server reaches over
# SSH with a deploy key. Restarts the server.
remote_make()
{
	# shellcheck disable=SC2016 # the bastion's shell expands these
	on bastion sh -ec 'id forge >/dev/null 2>&1 || useradd -m -s /usr/bin/git-shell forge
		cd /home/forge; rm -rf ops.git .ssh; mkdir .ssh
		ssh-keygen -q -t ed25519 -N "" -f /etc/opsdeck/deploy; chown opsdeck /etc/opsdeck/deploy
		cp /etc/opsdeck/deploy.pub .ssh/authorized_keys
		runuser -u opsdeck -- git -C /srv/ops.git bundle create -q - main >bundle
		git clone -q --bare -b main bundle ops.git; chown -R forge: .
		runuser -u opsdeck -- git -C /srv/ops.git remote add origin "forge@$1:ops.git"
		sed -i "s|^keys: {|&deploy: /etc/opsdeck/deploy, |" /etc/opsdeck/serve.yml
		systemctl restart opsdeck.service' sh "$("$lab" addr bastion)"
	until_true 60 "the restarted server" deck max sweep
}
remote_git() { on bastion runuser -u forge -- git -C /home/forge/ops.git "$@"; }
remote_is_at() { [ "$(remote_git rev-parse main)" = "$1" ]; }

# signed_and_pushed ID: the last commit records that proposal, has a good signature of max, and reaches the remote.
signed_and_pushed()
{
	local tip said
	tip=$(ops_git rev-parse main)
	holds "$(ops_git log -1 --format=%B "$tip")" "^Proposal: $1\$" "the last commit"
	said=$(as max sh -ec "git fetch -q; git verify-commit $tip" 2>&1) || fail "git verify-commit: $said"
	holds "$said" 'Good .*signature.*max@lab[.]example' "git verify-commit"
	until_true 60 "$1 on the remote" remote_is_at "$tip"
}
