# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # common.sh has them
# What test_lockout.sh and test_confirm.sh share. With this deadline, web1 waits 30 seconds for a confirmation.
all_hosts=(bastion web1) checks=(sudoers) deadline=10s
sshd_conf=/etc/ssh/sshd_config.d/01-ops.conf
reload_ssh='{unit: ssh.service, do: reload, host: web1}'

boundary_of()
{
	printf '%s\n' 'read /etc/sudoers.d/*' 'may file write /etc/sudoers.d/* mode=0440' 'may file write /etc/nftables.conf' \
		'may file write /etc/motd' 'may unit * nftables.service' 'may unit * slow.service'
}

sshd_says() { printf '{file: %s, host: web1, content: "%s\\n"}' $sshd_conf "$1"; }
propose_steps() { id=$(propose "{title: A change, reason: To be safer., runbook: sudoers, steps: [$1]${2:+, $2}}"); }

start() # TYPED STEPS [MORE]: propose, and approve in the background
{
	propose_steps "${@:2}"
	review "$id"
	start_approval "$1"
}

# shellcheck disable=SC2016 # the host's shell expands it
job_has() { on web1 sh -c 'grep -qx "$2" /var/lib/opsdeck-host/jobs/"$1"-*/log' sh "$id" "$1"; }
