#!/bin/sh
# Reports that the login works, and what the host already has. login.c sets $reader and $apply to
# the names of opsdeck's accounts, and $tools to what the runner needs.
# shellcheck disable=SC2154
command -v sudo >/dev/null && echo opsdeck:sudo
{ id "$reader" && id "$apply"; } >/dev/null 2>&1 && echo opsdeck:accounts
for tool in $tools; do
	command -v "$tool" >/dev/null || echo "opsdeck:lacks $tool"
done
command -v sudo >/dev/null && printf 'opsdeck:line read %s\n' /etc/sudoers '/etc/sudoers.d/*'
command -v apt-get >/dev/null && printf 'opsdeck:line may package %s\n' 'refresh all' 'upgrade *'
systemctl list-units --type=service --state=running,failed --plain --full --no-legend 2>/dev/null |
	while read -r unit _; do
		case $unit in systemd-* | dbus* | *getty* | *@* | run-* | opsdeck*) continue ;; esac
		echo "opsdeck:line may unit restart $unit"
		[ "$(systemctl show --value -p CanReload -- "$unit")" != yes ] ||
			echo "opsdeck:line may unit reload $unit"
	done
echo opsdeck:in
