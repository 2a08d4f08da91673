#!/usr/bin/env bash
# Hosts that were only enrolled find a node that is cut off from the tailnet, and a frozen Asterisk.
# Both programs are stand-ins that answer as in the recorded samples.
# shellcheck source=tests/lab/services.sh
. "$(dirname -- "$0")/services.sh" "$@"

all_hosts=(bastion web1 store1) checks=(tailscale asterisk)

lab_up
for host in web1 store1; do
	sed -n '/^      {/,/^      }/ s/^      //p' "$lab_dir/../../checks/tailscale/samples/healthy.yml" |
		sed '/KeyExpiry/ s/"20/"21/' | put_file $host /opt/tailscale/status
	put_file $host /opt/tailscale/ping <<<'pong from store1 (100.64.0.2) via DERP(lab) in 2ms'
	put_file $host /usr/bin/tailscale 0755 <<-'END'
		#!/bin/sh
		cat "/opt/tailscale/$1"
	END
done
on web1 useradd -r asterisk
put_file web1 /usr/sbin/asterisk 0755 <<-'END'
	#!/bin/sh
	[ ! -e /run/frozen ] || exec sleep infinity
	case $(id -un):$2 in
	'asterisk:core show channels') printf '0 active channels\n0 active calls\n' ;;
	asterisk:*) echo 'No objects found.' ;;
	*) echo 'Unable to connect to remote asterisk' >&2; exit 1 ;;
	esac
END
enrol_hosts
sweep
holds "$(finding web1 tailscale)" ^ok "a relayed peer"
holds "$(finding web1 asterisk)" ^ok "a socket that only Asterisk's account can use"

put_file web1 /opt/tailscale/ping <<<$'ping "100.64.0.2" timed out\nno reply'
on web1 touch /run/frozen
sweep
sweep
holds "$(finding web1 tailscale)" '^crit store1: online, but' "a peer that is cut off"
holds "$(finding web1 asterisk)" '^crit Asterisk does not answer' "a frozen Asterisk"
