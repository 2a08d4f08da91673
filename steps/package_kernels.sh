#!/bin/sh
# Which kernels a host cannot do without. checks/updates/kernels.sh reads the same places.

kernel_package='(linux-image|proxmox-kernel|pve-kernel)-(unsigned-)?[0-9]+[.][0-9]+[.][0-9]'

# Print the settings that choose a kernel for the next boot.
pinned_kernels() (
	set +f
	cat /etc/kernel/proxmox-boot-pin /etc/kernel/next-boot-pin /etc/kernel/proxmox-boot-manual-kernels 2>/dev/null || true
	grep -ahsE '^(GRUB_DEFAULT=|GRUB_TOP_LEVEL=|saved_entry=|next_entry=|default )' /etc/default/grub /etc/default/grub.d/*.cfg \
		/boot/grub/grubenv /boot/efi/loader/loader.conf /efi/loader/loader.conf /boot/loader/loader.conf || true
)

# Print the last kernel that has booted before the running one, if the host remembers it.
previous_kernel() {
	{ last -w reboot || true; last -w -f /var/log/wtmp.1 reboot || true; } 2>/dev/null |
		awk -v running="$(uname -r)" '$1 == "reboot" && $4 != running && !found++ { print $4 }'
}

# of_kernels TEXT: copy the lines from standard input that begin with a package of a kernel that the text names.
of_kernels() {
	text=$1 awk '/^(linux|proxmox|pve)-/ && match($1, /[0-9]+[.][0-9]+[.][0-9][^:]*/) {
		release = substr($1, RSTART, RLENGTH)
		sub(/-((un)?signed|common(-rt)?)$/, "", release)
		if (index(ENVIRON["text"], release))
			print }'
}

# Print the kernels that can go.
unneeded_kernels() {
	local all
	all=$(apt --simulate autoremove | awk '$1 == "Remv" { print $2 }' | grep -E "^$kernel_package") || return 0
	echo "$all" | grep -vxF "$(echo "$all" | of_kernels "$(uname -r && pinned_kernels && previous_kernel)")" || true
}

# On Proxmox and Ubuntu, apt would replace a signed kernel by the unsigned one, instead of removing what depends on it.
removal_options() {
	if echo "$object" | grep -Eq "(^|,)$kernel_package"; then
		echo "$no_archives"
	fi
}

# keep_kernels SIMULATION: refuse if it removes the running or a pinned kernel.
keep_kernels() {
	local name
	name=$(echo "$1" | removals | grep -E "^$kernel_package" | of_kernels "$(uname -r)" | sed 1q)
	[ -z "$name" ] || refuse removes-running-kernel package="$name"
	name=$(echo "$1" | removals | grep -E "^$kernel_package" | of_kernels "$(pinned_kernels)" | sed 1q)
	[ -z "$name" ] || refuse removes-pinned-kernel package="$name"
}
