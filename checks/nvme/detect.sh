#!/bin/sh
# Finds the NVMe controllers.
command -v nvme >/dev/null || exit 0
for controller in /sys/class/nvme/*; do
	if [ -e "$controller" ]; then
		item nvme "/dev/${controller##*/}"
	fi
done
