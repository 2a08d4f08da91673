# shellcheck shell=bash
# ufw, over iptables.

tool_packages='ufw iptables'
tool_fleet='tags: [linux]'

tool_ready()
{
	ufw allow 22/tcp
	ufw --force enable
	ufw status | grep 'Status: active'
}

turns firewall 'ufw disable' 'ufw --force enable' warn 'no firewall: ufw is off'
turns firewall 'ufw default allow incoming' 'ufw default deny incoming' warn 'ufw is on, but allows'
