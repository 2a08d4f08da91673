#!/usr/bin/env bash
# Somebody has stolen the read key and the apply key, and has an ordinary account on web1. They send their own
# requests to the gate, and here the keys even have a shell.
# tests/program/runner.bats has the attacks that need neither root nor sudo.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"

lib=/usr/local/lib/opsdeck
runner=$lib/opsdeck-host gate=$lib/opsdeck-gate
boundary_of()
{
	printf '%s\n' 'read /home/luna/*' 'never /home/luna/private' 'may file write /home/luna/* owner=luna' \
		'may unit reload *' 'never ssh.service'
}
with_key() { ssh -F "$ssh_config" -o BatchMode=yes "opsdeck-$1@web1" "${@:2}"; } # read|apply COMMAND
to_gate() { with_key "$1" sudo -n $gate "$1"; }                               # read|apply
# look PATH: all that the read key learns of it, decoded.
look()
{
	printf '1 preview\nfile write %s\n' "$1" | { to_gate read 2>"$tmp/refusal" || true; } | while read -r key rest; do
		case $key in
		state | show | content) base64 -d <<<"$rest" && echo ;;
		*) echo "$key $rest" ;;
		esac
	done
	cat "$tmp/refusal"
}
# at_rest NAME: pass on the runner's answer. It answers early about a slow job, which is then waited for.
at_rest()
{
	local said
	said=$(cat)
	while [[ ${said##*$'\n'} == 'busy '* ]]; do said=$(echo "1 status $1 0" | to_gate apply); done
	printf '%s\n' "$said"
}
undo() { echo "1 undo $1 0" | to_gate apply | at_rest "$1"; }
start() # KEY NAME STEP
{
	printf 'job %s web1\nstep %s\ndata %s\n' "$2" "$3" "$(echo owned | base64)" >"$tmp/job"
	{ echo "1 start $2 0 $(sha256sum <"$tmp/job" | cut -c -64)" && cat "$tmp/job"; } |
		to_gate "$1" 2>&1 | at_rest "$2" || true
}
outside() { on web1 sh -c 'find /etc /root /usr/local -type f -exec sha256sum {} + | sort'; }

all_hosts=(bastion web1) checks=(sudoers)
estate_make
on web1 sh -ec 'umask 077; mkdir /root/victim; echo treasure | tee /root/victim/f /home/luna/private /srv/shared >/dev/null
	chown nobody:nogroup /srv/shared'
before=$(outside)

say "sudo allows each key one mode, and nothing else"
for key in read apply; do
	for words in "$runner permit $(printf '0%.0s' {1..64}) 60 web1" "$runner -C /tmp apply" "$runner phase apply" "$runner work x" \
		"$runner look" "$runner apply" "$gate" "$gate batch" "$gate $key x" "lib=/tmp $gate $key" "/bin/sh $gate $key"; do
		refused 1 "$key: sudo $words" with_key $key "sudo -n $words"
	done
	for try in "echo >>$lib/"{opsdeck-host,opsdeck-gate,list-root,boundary,steps/x} 'ls /var/lib/opsdeck-host/permits'; do
		holds "$(with_key $key "$try" 2>&1 || true)" 'Permission denied' "$key: $try"
	done
done
refused 1 "the read key applies" with_key read sudo -n $gate apply
holds "$(start read j1 'file write /home/luna/f')" 'invalid request' "a start with the read key"

say "a never line holds for the other names of a unit"
holds "$(start apply alias 'unit reload sshd.service')" '^event compare 1 3 ' "a step for an alias"

say "a script needs the apply key and a line of the boundary"
leave_mark() { printf '1 %s\ntouch /tmp/ran\n' "$2" | to_gate "$1"; } # KEY REQUEST
script() { printf '1 exec 20\n%s\n' "$1" | to_gate apply 2>&1 || true; }
for request in 'exec 20' ask; do
	refused 3 "$request without the line" leave_mark apply "$request"
	holds "$said" 'lacks the line .inspect command' "$request without the line"
done
on web1 sh -c "echo inspect command >>$lib/boundary"
for request in 'exec 20' ask 'exec a 0' 'ask a 0'; do
	refused 3 "$request with the read key" leave_mark read "$request"
done
on web1 test ! -e /tmp/ran || fail "a script that was refused has run"

say "it has no groups, no sudo and no cron, even if its account has"
on web1 sh -ec 'echo "ALL ALL=(root) NOPASSWD: ALL" >/etc/sudoers.d/lax; cp -a /etc/group /tmp; echo lax:x:4000:opsdeck-exec >>/etc/group'
holds "$(script 'id -Gn')" '^opsdeck-exec$' "the groups of a script"
for try in 'sudo -n true' 'echo "* * * * * true" | crontab -'; do
	holds "$(script "$try")" '^exit 1$' "a script gains rights: $try"
done
on web1 sh -ec 'rm /etc/sudoers.d/lax; mv /tmp/group /etc'

say "it can neither signal nor trace a check"
on web1 systemd-run -q -u check --service-type exec --uid opsdeck-check sleep infinity
pid=$(on web1 systemctl show --value -p MainPID check)
# To open these files takes the same right as to trace the process.
for try in "kill $pid" "cat /proc/$pid/environ" "cat /proc/$pid/mem" "echo >/proc/$pid/fd/1"; do
	holds "$(script "$try")" 'not permitted|Permission denied' "$try"
done

say "none of its processes meets the next script"
# A list of processes would miss one that keeps changing its ID, so each holds a lock instead.
# shellcheck disable=SC2016 # Perl
for stay in 'sleep 60' 'perl -e "fork and exit while time < $^T + 60 and select(undef, undef, undef, 0.002) == 0"'; do
	stay="exec 3>/tmp/held; flock -n 3 && setsid -f $stay >/dev/null 2>&1; sleep 0.2; ! flock -n /tmp/held true"
	holds "$(script "$stay")" '^exit 0$' "$stay"
	on web1 sh -c 'flock -w 5 0 </tmp/held' || fail "a process outlives its script"
	# As if the runner had been killed before it could clean up.
	on web1 setpriv --reuid=opsdeck-exec sh -c "$stay"
	holds "$(script 'flock -w 5 /tmp/held true')" '^exit 0$' "a process meets the next script"
done

say "the cleanup spares other accounts, also with a shell that keeps its effective ID"
# Many container images use this ID.
on web1 systemd-run -q -u bystander setpriv --reuid=65532 sleep infinity
on web1 sh -c 'cat >/usr/sbin/setpriv; chmod +x /usr/sbin/setpriv' <<-'END'
	#!/bin/bash
	exec /usr/bin/setpriv "${@/#-c/-pc}"
END
holds "$(script true)" '^exit 0$' "a script"
on web1 sh -c 'rm /usr/sbin/setpriv; systemctl -q is-active bystander' || fail "another account's process was killed"
on web1 sed -i '/^inspect command/d' $lib/boundary

say "the keys choose neither root's PATH nor its HOME, even where other accounts do"
printf '%s\n' 'Defaults !secure_path, env_keep += HOME' 'ALL ALL=(root) NOPASSWD: /usr/bin/env' | on web1 sh -c 'cat >/etc/sudoers.d/lax'
hostile='PATH=/hostile HOME=/hostile /usr/bin/sudo -n /usr/bin/env'
same "$(on web1 runuser -u luna -- sh -c "$hostile" | grep -c hostile)" 2 "what luna chooses"
for key in read apply; do
	said=$(with_key $key "$hostile")
	holds "$said" '^HOME=/root' "$key: the environment"
	lacks "$said" hostile "$key: the environment"
done
on web1 rm /etc/sudoers.d/lax

say "the keys read what everybody can, and what the boundary names"
holds "$(look /etc/passwd)" '^root:' "a public file"
on web1 runuser -u luna -- sh -ec 'cd; umask 077; echo mine >own; ln -s /root/victim link; ln -s /root/victim/f f-link; mkfifo pipe'
holds "$(look /home/luna/own)" '^mine' "a file with a read line"
for path in /root/victim/f /root/victim/none /home/luna/private /var/lib/opsdeck-host/key; do
	said=$(look $path)
	holds "$said" '^unread' $path
	lacks "$said" 'treasure|^(content|mode|absent)' $path
done
for path in /etc/shadow /srv/shared; do
	said=$(look $path)
	holds "$said" '^hidden' $path
	lacks "$said" 'treasure|^root:' $path
done
for path in /home/luna/{link/f,f-link,pipe,../../root/victim/f,./private,/private} /proc/1/root/root/victim/f //etc/passwd; do
	said=$(look "$path")
	holds "$said" '^refused' "$path"
	lacks "$said" treasure "$path"
done

say "nothing is written outside the boundary"
for step in 'file write /etc/motd' 'file write /home/luna/private' 'file write /home/luna/f mode=0777' \
	'file remove /home/luna/own' 'unit restart ssh.service' 'package install cron' 'command run /bin/sh'; do
	holds "$(start apply outside "$step")" 'there is no permit' "$step"
done
for path in link/f link/new f-link; do
	holds "$(start apply "${path/\//-}" "file write /home/luna/$path")" '^idle end undone' "$path"
done
printf '%s\n' '#!/bin/sh' 'sleep 1; exec /usr/bin/mv "$@"' | on web1 sh -c 'cat >/usr/sbin/mv; chmod +x /usr/sbin/mv'
holds "$(start apply inside 'file write /home/luna/f owner=luna')" '^idle applied' "a step inside, on a slow disk"
on web1 rm /usr/sbin/mv

say "an undo takes no rights from a file that luna has put in its place"
on web1 sh -ec 'cd /home/luna; echo treasure >roots; chmod 0640 roots'
start apply acl 'file write /home/luna/roots' >/dev/null
on web1 runuser -u luna -- sh -ec 'cd; rm -f roots; echo x >roots; setfacl -m u:luna:r roots'
holds "$(undo acl)" 'end undone' "the undo"
refused 1 "luna reads the old file" on web1 runuser -u luna -- cat /home/luna/roots

say "nor from one that she has mounted"
luna() { on web1 runuser -u luna -- sh -ec "cd; $1"; }
start apply mounted 'file write /home/luna/roots' >/dev/null
# As a file would be that a job has made under her default ACL.
on web1 sh -ec 'cd /home/luna; setfacl -m u:luna:r roots; touch /srv/roots; mount --bind roots /srv/roots'
holds "$(undo mounted)" 'end undone' "the undo"
refused 1 "luna reads the old file" luna 'cat roots'

say "even if there is no getfacl to compare them"
on web1 sh -ec 'cd /home/luna; umask 027; echo treasure >plain; touch decoy; setfacl -m u:bin:r plain; setfacl -m u:luna:r decoy
	umount /srv/roots; mount --bind decoy /srv/roots; ln -s /bin/false /usr/sbin/getfacl'
# An ACL is then known only by the second in which its file was last changed.
# shellcheck disable=SC2016 # a script
printf '%s\n' '#!/bin/sh' 'case $* in *%Z*) echo 1 ;; *) exec /usr/bin/stat "$@" ;; esac' |
	on web1 sh -c 'cat >/usr/sbin/stat; chmod +x /usr/sbin/stat'
start apply blind 'file write /home/luna/plain' >/dev/null
luna 'mv decoy plain'
holds "$(undo blind)" 'end undone' "the undo"
on web1 rm /usr/sbin/getfacl /usr/sbin/stat
refused 1 "luna reads the old file" luna 'cat plain'

say "nor from a default ACL, with the cp of BusyBox"
luna 'setfacl -dm u:luna:r .'
on web1 ln -s /bin/busybox /usr/sbin/cp
start apply busybox 'file write /home/luna/roots' >/dev/null
undo busybox >/dev/null
refused 1 "luna reads the old file" luna 'cat roots'
same "$(on web1 sh -c 'setfacl -k /home/luna; cat /home/luna/roots')" treasure "the file"
holds "$(start apply honest 'file write /home/luna/roots')" '^idle applied' "a write without a default ACL"
undo honest >/dev/null
same "$(on web1 sh -c 'rm /usr/sbin/cp; cat /home/luna/roots')" treasure "the file"

say "an undo puts nothing from a closed directory into an open one"
on web1 sh -ec 'cd /home/luna; mkdir -m 0700 shut; echo treasure >shut/f; chmod 0644 shut/f'
start apply shut 'file write /home/luna/shut/f' >/dev/null
luna 'mv shut aside; mkdir shut'
undo shut >/dev/null
refused 1 "luna reads the old file" luna 'cat shut/f'
luna 'rmdir shut; mv aside shut'
on web1 chmod 0755 /home/luna/shut
holds "$(undo shut)" 'end held' "an undo into the opened directory"
on web1 sh -ec 'chmod 0700 /home/luna/shut; chgrp cdrom /home/luna/shut'
holds "$(undo shut)" 'end undone' "the last undo"
same "$(on web1 cat /home/luna/shut/f)" treasure "the file"

say "but a directory may change in any way that shows the old content to nobody new"
# undone_after DIR-MODE FILE-MODE COMMAND
undone_after()
{
	on web1 sh -ec "cd /home/luna; mkdir -m $1 $1-$2; echo old >$1-$2/f; chmod $2 $1-$2/f"
	start apply "$1-$2" "file write /home/luna/$1-$2/f" >/dev/null
	on web1 sh -c "$3 /home/luna/$1-$2"
	holds "$(undo "$1-$2")" 'end undone' "the undo after $3"
}
undone_after 0770 0644 'chmod 2710'
undone_after 0750 0644 'chmod 0700'
undone_after 0700 0600 'chown luna'

say "a link into another mount namespace, where root's directory has the path of luna's, is not followed"
# Any account can make such a namespace with `unshare -Urm`.
on web1 systemd-run -q -u away --service-type exec -p TemporaryFileSystem=/home -p BindPaths=/root/victim:/home/luna/d \
	sleep infinity
luna "mkdir d; echo mine >d/f; ln -s /proc/$(on web1 systemctl show --value -p MainPID away)/root/home/luna/d away"
# swapped_after PROGRAM COMMAND...: luna wins the race, right after the runner has first called that program.
swapped_after()
{
	on web1 sh -c "cat >/usr/sbin/$1; chmod +x /usr/sbin/$1" <<-END
		#!/bin/sh
		/usr/bin/$1 "\$@" && cd /home/luna && if [ ! -e kept ]; then mv d kept && mv away d; fi
	END
	"${@:2}"
	on web1 sh -ec "rm /usr/sbin/$1; cd /home/luna; mv d away; mv kept d"
}
watched() { printf '1 watch\npath %s\n' "$1" | to_gate read; }
holds "$(swapped_after getent look /home/luna/d/f)" behind-link "what was read"
holds "$(swapped_after stat watched /home/luna/d/f)" '^blind link' "what was watched"
swapped_after cp start apply away 'file write /home/luna/d/f' >/dev/null
same "$(on web1 sh -ec 'cat /root/victim/f; cd /home/luna; rm -r d away')" treasure "root's file"

say "an undo does not write into a mounted file whose directory arrives after the check"
on web1 sh -ec 'cd /home/luna; umask 022; mkdir -m 0700 d; mkdir away; echo treasure >d/f; touch away/f /srv/f; mount --bind away/f /srv/f'
start apply late 'file write /home/luna/d/f' >/dev/null
swapped_after awk undo late >/dev/null
same "$(on web1 sh -ec 'cd /home/luna; cat away/f; umount /srv/f; rm -r d away')" '' "the mounted file"

say "a look tells nothing about a file that has taken the place of the one that it described"
on web1 sh -ec 'cd /home/luna; umask 022; chmod 0755 .; mkdir d away; echo decoy >away/f; echo treasure >d/f; chmod 0600 d/f'
holds "$(look /home/luna/away/f)" '^public' "the decoy"
said=$(swapped_after base64 look /home/luna/d/f)
holds "$said" 'being-changed|too-large-or-changing' "what was read"
lacks "$said" '^public|decoy' "what was read"
on web1 rm -r /home/luna/{d,away}

say "luna keeps swapping a directory for a link"
# shellcheck disable=SC2016 # Perl
on web1 systemd-run -q -u swapper --uid luna perl -e 'chdir "/home/luna"; mkdir "real"; open F, ">real/f"; close F;
	while (1) { for (qw(real link)) { rename $_, "d"; select undef, undef, undef, rand 0.03; rename "d", $_ } }'
for n in $(seq 40); do
	lacks "$(look /home/luna/d/f)" treasure "what was read"
	start apply "race$n" 'file write /home/luna/d/f' >/dev/null
done
on web1 systemctl stop swapper
same "$(diff <(outside) - <<<"$before" || true)" "" "the files outside the boundary"
say "done"
