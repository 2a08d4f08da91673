#!/bin/sh
# Print what decides whether a kernel can be removed. apt.sh follows.
# steps/package_kernels.sh reads the same places.
#
#   Running RELEASE
#   Booted RELEASE         the last other kernel that has booted, if the host remembers one
#   Pinned TEXT            a setting that chooses a kernel for the next boot
#   Unneeded NAME VERSION  apt no longer needs this package of a kernel
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin

running=$(uname -r)
echo "Running $running"
{
	last -w reboot
	last -w -f /var/log/wtmp.1 reboot
} 2>/dev/null | awk -v running="$running" '$1 == "reboot" && $4 != running && !found++ { print "Booted", $4 }'
{
	cat /etc/kernel/proxmox-boot-pin /etc/kernel/next-boot-pin /etc/kernel/proxmox-boot-manual-kernels
	grep -ahE '^(GRUB_DEFAULT=|GRUB_TOP_LEVEL=|saved_entry=|next_entry=|default )' /etc/default/grub /etc/default/grub.d/*.cfg \
		/boot/grub/grubenv /boot/efi/loader/loader.conf /efi/loader/loader.conf /boot/loader/loader.conf
} 2>/dev/null | sed 's/^/Pinned /'
# apt takes a second, and two kernels always stay.
if [ "$(find /boot -maxdepth 1 -name 'vmlinu[xz]-*' 2>/dev/null | wc -l)" -gt 2 ]; then
	apt-get -s -o Debug::NoLocking=true autoremove | sed -nE 's/^Remv ((linux|proxmox|pve)-\S+) \[(\S+)\].*/Unneeded \1 \3/p'
fi
