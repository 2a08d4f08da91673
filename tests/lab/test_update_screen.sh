#!/usr/bin/env bash
# max reads twelve updates for six hosts on one screen of 80x24, leaves a kernel and an image out, approves the rest with
# his sudo password, and follows it to the commits. The cockpit keeps the terminal throughout.
# shellcheck source=tests/lab/maintenance.sh
. "$(dirname -- "$0")/maintenance.sh" "$@"

more=(lab-curl lab-less lab-vim lab-zip)
# shellcheck disable=SC2016 # the format of dpkg-query
version_on() { on "$1" dpkg-query -W -f '${Version}' "$2"; } # HOST PACKAGE
is_at() { screen_has "^.{1,4}\[.\] $1" && [ "$(tmux -L "$screen_of" display -p '#{cursor_y}')" = \
	"$(($(screen_print | grep -nE "^.{1,4}\[.\] $1" | cut -d : -f 1) - 1))" ]; }
step_to() { is_at "$1" || { keys Down && false; }; }
read_on() { screen_has 'you have read all of it' || { keys NPage && false; }; }
leave_out() # NAME
{
	keys Home
	until_true 60 "the row of $1" step_to "$1"
	keys Space
	screen_wait "\[ \] $1"
	screen_wait 'read all of it' 300
}

make_week
for i in "${!more[@]}"; do
	release "${more[i]}" 1
	release "${more[i]}" $((i + 3))
done
tar -C "$tmp" --mode=a+r -cf - archive | on docker1 tar -C /opt -xf -
list_versions 1
for host in "${all_hosts[@]}"; do on "$host" apt-get -qqy install "${more[@]}" >/dev/null 2>&1 </dev/null; done
list_versions '[1-6]'
sweep

say "the review"
screen_open max max
screen_wait operator 60
tmux -L "$screen_of" pipe-pane "cat >$tmp/terminal"
keys M
screen_wait '12 updates on 6 hosts' 300
say "$(screen_print)"
screen_wait '\[x\] lab-curl +1 → 3 +6 hosts'
leave_out linux-image-lab
leave_out ledger
screen_wait '10 updates on 6 hosts'
until_true 60 "the end of the review" read_on
say "$(screen_print)"

say "the approval"
screen_lacks 'Reboots: [^n]'
keys A
screen_wait 'Type "10 changes as myself"'
type_text 'The weekly updates.'
keys Tab
screen_wait 'type the words exactly'
type_text '10 changes as myself'
screen_wait 'approves them'
keys C-y
screen_wait 'sudo password' 120
screen_wait 'type the answer'
type_text "$password"
say "$(screen_print)"
screen_lacks "$password"
keys Enter

say "the progress"
screen_wait 'applying|verifying' 300
say "$(screen_print)"
screen_wait '10 of 10 committed' 1200
say "$(screen_print)"
screen_wait "node1 +committed [0-9a-f]{7} "
lacks "$(cat -v "$tmp/terminal")" '\[\?1049l' "the cockpit has kept the terminal"
same "$(ops_git log | grep -c '^ *The weekly updates')" 10 "the commits with the reason"
for host in "${all_hosts[@]}"; do
	same "$(version_on "$host" lab-vim) $(version_on "$host" lab-zip)" '5 6' "the packages of $host"
done
same "$(version_on node1 linux-image-lab) $(version_on node2 linux-image-lab)" '1 1' "the kernels"
same "$(versions_of ledger) $(versions_of wiki)" 'old new' "the images"

say "what was left out is proposed again"
sweep
keys M
screen_wait '2 updates on 3 hosts' 300
screen_wait '\[x\] linux-image-lab'
screen_close
