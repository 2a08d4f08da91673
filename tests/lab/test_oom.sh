#!/usr/bin/env bash
# On a host that was only enrolled, the kernel kills the main process and a child process of units and containers. All
# are running again before the next sweep. The alarm names each of them, and the change that came before.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"
# shellcheck source=tests/lab/agent.sh
. "$lab_dir/agent.sh"

all_hosts=(bastion docker1 web1) sent=/var/lib/opsdeck/sent
was_sent() { on bastion grep -qs "$1" $sent; }

lab_up
install_build
publish app:1 one
on docker1 install -D /dev/stdin /srv/leak/run <<-'END'
	#!/bin/sh
	leak() { x=x; while :; do x=$x$x; done; }
	trap leak USR1
	trap '(leak)' USR2
	while :; do sleep 1; done
END
on docker1 sh -es "$registry" >/dev/null <<-'END'
	systemctl daemon-reexec # Docker's unit has made the cgroups writable
	for name in main child calm; do
		systemd-run -q -u unit-$name -p Restart=always -p MemoryMax=20M -p MemorySwapMax=0 -p OOMPolicy=continue /srv/leak/run
		docker run -qd --name box-$name --restart always --network none -m 20m --memory-swap 20m -v /srv/leak:/leak "$1/app:1" /leak/run
	done
END
for h in "${all_hosts[@]}"; do
	on "$h" sh -c 'userdel -r opsdeck-read; userdel -r opsdeck-apply; echo "max ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/max' 2>/dev/null
done
give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host docker1 web1'
as max opsdeck init ops --from-ssh-config >/dev/null
as max sudo opsdeck setup --agent luna --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
on bastion tee -a /etc/opsdeck/serve.yml >/dev/null <<<"channels: {phone: {type: program, run: [/usr/bin/tee, -a, $sent]}}"
on bastion systemctl restart opsdeck
until_true 60 "the server" server_answers
deck max host enrol --all --yes >"$tmp/enrol" 2>&1 </dev/null || fail "enrol: $(tail "$tmp/enrol")"
id=$(propose '{title: Enlarge the cache, reason: r, steps: [{file: /srv/leak/cache, host: docker1, content: "1G\n"}]}')
approve "$id" 'docker1 as myself' >/dev/null

say "four kills reach the channel"
began=$SECONDS
on docker1 sh -es <<-'END'
	kill -USR1 "$(systemctl show -P MainPID unit-main)" "$(docker inspect -f '{{.State.Pid}}' box-main)"
	kill -USR2 "$(systemctl show -P MainPID unit-child)" "$(docker inspect -f '{{.State.Pid}}' box-child)"
	systemctl restart unit-calm
END
for name in unit-main.service unit-child.service box-main box-child; do
	until_true 300 "a message about $name" was_sent "$name: [^;]*out of memory"
done
say "after $((SECONDS - began)) s"
lacks "$(on bastion cat $sent)" calm "the messages"
lacks "$(finding web1 memory)" killed "a host with the same kernel"

say "the problem names the change, and one key proposes the revert"
was_sent "(Enlarge the cache). If that is the cause: opsdeck proposal revert $id" || fail "no message names the change"
tool findings '{"host": "docker1"}'
holds "$said" "began soon after $id" "the agent's findings"
screen_open oom max
screen_wait 'operator max' 60
type_text ':findings /unit-main'
keys Enter
screen_wait 'Findings'
keys Enter
screen_wait "soon after $id"
screen_print
keys U
screen_wait '[Rr]evert.*Enlarge the cache' 60
screen_print
screen_close
