#!/usr/bin/env bash
# max approves five changes on four hosts together. All need a permit, and the hosts have two sudo passwords.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

reply() { screen_wait "$1" 120 && type_text "$2" && keys Enter; }

all_hosts=(bastion web1 store1 node1 node2) checks=(sudoers containers restic quorum)
estate_make
give_max_his_key

ids=()
for entry in web1:first node1:second store1:first node2:second node1:second; do
	on "${entry%:*}" sh -ec "echo max:${entry#*:} | chpasswd; echo 'max ALL=(ALL) ALL' >/etc/sudoers.d/max"
	ids+=("$(as_user luna propose "{title: A change, reason: r, steps: [{command: [/usr/bin/mkdir, /srv/d${#ids[@]}], host: ${entry%:*}}]}")")
done

say "a script must agree to the permits too"
shown=$(deck max proposal review "${ids[@]}" </dev/null | field review-hash)
refused 3 "the number alone" deck max proposal approve "${ids[@]}" --review-hash "$shown" -m r --confirm '5 changes'

say "each password is typed once"
screen_open max max "--version; stty rows 500; opsdeck proposal review ${ids[*]}; echo status \$?; cat"
reply 'leave all' a
reply 'own words' 'One reason.'
reply 'type 5 changes as myself' '5 changes'
reply 'in full:' '5 changes as myself'
screen_wait 'can get the password: web1, node1, store1, node2[.]' 120
reply 'sudo password \(for web1' first
reply 'node1.* refused that' second
reply 'node2.* Offer what you typed for node1' y
screen_wait 'status 0' 120
screen_close
for id in "${ids[@]}"; do
	same "$(proposal_state "$id")" committed "$id"
done

say "max declines to share a password"
ids=()
for name in web1 store1; do
	ids+=("$(as_user luna propose "{title: A change, reason: r, steps: [{command: [/usr/bin/mkdir, /srv/e], host: $name}]}")")
done
screen_open max max "--version; stty rows 500; opsdeck proposal review ${ids[*]}; echo status \$?; cat"
reply 'leave all' a
reply 'own words' 'Another reason.'
reply 'type 2 changes as myself' '2 changes as myself'
screen_wait 'sudo password' 120
keys Enter
reply 'for web1.* only' first
reply 'for store1.* only' first
screen_wait 'status 0' 120
screen_close
say "done"
