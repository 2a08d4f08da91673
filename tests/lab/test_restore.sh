#!/usr/bin/env bash
# The same stray sudoers file lies on three hosts. One key proposes to remove it; it goes from one host first, then from
# two. The commit is signed with an SSH key and pushed, and a colleague's push in between is not lost.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

all_hosts=(bastion node1 web1) checks=(sudoers)
stray=/etc/sudoers.d/aa-stray
fleet_yml()
{
	local h
	printf 'estate: lab\nsweep: {every: 10m, deadline: 60s}\nhosts:\n'
	for h in "${all_hosts[@]}"; do
		echo "  $h: {address: $("$lab" addr "$h"), tags: [linux]}"
	done
}
boundary_of() { printf '%s /etc/sudoers.d/*\n' read 'may file remove'; }
is_incoming() { grep -qF "$1" <<<"$(deck max proposal review commits)"; }

estate_make
remote_make
sign_with ssh
for h in "${all_hosts[@]}"; do
	on "$h" sh -ec "umask 0337; echo 'max ALL=(root) NOPASSWD: /usr/bin/id' >$stray"
done
sweep

say "one key proposes it for all three"
screen_open max max
screen_wait 'operator max' 60
screen_wait '3 hosts +sudoers' 60
keys 2 p
screen_wait '2, bastion first' 60
keys BSpace

say "a colleague's push comes in"
theirs=$(on bastion runuser -u forge -- sh -ec 'cd /home/forge; git clone -q ops.git vera; cd vera
	echo "From a colleague" >notes.md; git add notes.md
	git -c user.name=vera -c user.email=vera@lab.example commit -qm notes; git push -q; git rev-parse HEAD')
until_true 90 "the colleague's commit" is_incoming "From a colleague"
keys i
screen_wait 'From a colleague' 60
keys A
screen_wait 'Do you want to put these commits'
keys C-y
screen_wait '1 Fleet' 60
sweep # the one that follows the accept must not end after the change

say "first one host, then two"
keys 6 Enter
screen_approve "3 hosts" "We did not put it there."
screen_wait 'committed as' 120
screen_print
for h in "${all_hosts[@]}"; do
	screen_wait "$h: changed and verified"
	on "$h" test ! -e $stray || fail "$h still has the file"
	holds "$(finding "$h" sudoers)" '^ok' "$h afterwards"
done
order=$(ops_git show main -- changes | awk '$2 == "phase:" { phase = $3 } $2 == "host:" && phase && phase !~ /timer/ { print phase, $3; phase = "" }')
same "$(uniq <<<"$order" | tr -d '"' | paste -sd,)" \
	"apply bastion,verify bastion,apply node1,apply web1,verify node1,verify web1,verify bastion,verify node1,verify web1" \
	"the order in the record"
signed_and_pushed P-1
same "$(ops_git rev-parse main~)" "$theirs" "the commit before it"
say "done"
