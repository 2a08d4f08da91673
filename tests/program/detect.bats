#!/usr/bin/env bats
# The scripts that find disks, arrays and resolvers for the enrolment, with typical output in place of their tools.

load ../tools/case.sh

# finds CHECK OUTPUT...: print the items that its script reports, on one line.
finds()
{
	script=$(sed "/|| exit 0$/d; s|/proc/mdstat|$tmp/output|; s|/sys/class|$tmp|" "$src/checks/$1/detect.sh")
	shift
	printf '%s\n' "$@" >"$tmp/output"
	{
		cat "$src/src/host/survey.sh"
		for tool in findmnt smartctl as_account; do echo "$tool() { cat $tmp/output; }"; done
		printf '%s\n' "$script"
	} | sh | sed -n 's/^opsdeck:item //p' | paste -sd ,
}

setup()
{
	start_case
}

@test "btrfs finds each file system once" {
	is "$(finds btrfs '/dev/sda2[/@home] /home' '/dev/sda2[/@] /' '/dev/sdb /srv')" 'btrfs /,btrfs /srv'
}

@test "a unit is off only if it is neither enabled nor running" {
	unit() { printf 'Id=%s\nLoadState=%s\nActiveState=%s\nUnitFileState=%s\n\n' "$@"; }
	{
		unit a loaded inactive disabled && unit b masked inactive masked && unit c loaded active disabled
		unit d loaded failed enabled && unit e not-found inactive ''
	} >"$tmp/output"
	said=$({ cat "$src/src/host/survey_run.sh" && echo "systemctl() { cat $tmp/output; }; find_units a"; } | sh)
	is "$(sed 's/^opsdeck:unit //' <<<"$said" | paste -sd ,)" 'off a,off b,on c,on d'
}

@test "mdraid finds the arrays" {
	is "$(finds mdraid 'Personalities : [raid1]' 'md0 : active raid1 sda1[0]' 'unused devices: <none>')" 'md_arrays md0'
}

@test "smart finds the disks" {
	is "$(finds smart '/dev/sda -d scsi # /dev/sda' '/dev/bus/0 -d megaraid,0' '# scan failed')" 'disks /dev/sda'
}

@test "ups finds the devices" {
	is "$(finds ups 'Init SSL without certificate database' rack)" 'ups rack'
}

@test "nvme finds the controllers" {
	is "$(finds nvme)" ''
	mkdir -p "$tmp/nvme/nvme0"
	is "$(finds nvme)" 'nvme /dev/nvme0'
}

# asked_of STATUS [NAME=STATUS]...: print what web1.office.example asks of a resolver that gives these names their
# status, and all others the first. Only an answer with NOERROR has a record.
asked_of()
{
	printf 'nameserver 192.0.2.53\nsearch lan.example. other.example\n' >"$tmp/resolv.conf"
	{
		cat "$src/src/host/survey.sh"
		echo "default=$1 known='${*:2}'"
		cat <<-'END'
			ss() { true; }
			ip() { echo "${lease-}"; }
			timeout() { shift && "$@"; }
			hostname() { [ "$1" = -s ] && echo web1 || echo web1.office.example; }
			dig() {
				status=$default type=A
				[ "$3" != . ] || type=NS
				for pair in $known; do
					case " $* " in *" ${pair%=*} "*) status=${pair#*=} ;; esac
				done
				[ "$status" != TIMEOUT ] || { echo "; <<>> DiG 9.18 <<>> $*" && return 9; }
				echo ";; ->>HEADER<<- opcode: QUERY, status: $status, id: 50826"
				[ "$status" != NOERROR ] || printf 'name.\t0\tIN\t%s\tdata\n' $type
			}
		END
		sed "s|/usr/bin/dig|/bin/sh|; s|/etc/|$tmp/|g" "$src/checks/dns-resolvers/detect.sh"
	} | sh 2>/dev/null | sed -n 's/^opsdeck:item .* query=//p'
}

@test "a resolver for local names is asked for the best name that it knows" {
	is "$(asked_of REFUSED web1.office.example=NOERROR localhost=NOERROR)" 'web1.office.example status=NOERROR compare=false'
	is "$(asked_of REFUSED web1.other.example=NOERROR)" 'web1.other.example status=NOERROR compare=false'
	is "$(asked_of TIMEOUT localhost=NOERROR)" 'localhost status=NOERROR compare=false'
	is "$(asked_of REFUSED invalid.lan.example=NXDOMAIN)" 'invalid.lan.example status=NXDOMAIN compare=false'
	is "$(asked_of REFUSED invalid=NXDOMAIN)" 'invalid status=NXDOMAIN compare=false'
}

@test "a host with a DHCP lease does not rely on its own name" {
	export lease='inet 192.0.2.7/24 scope global dynamic eth0'
	is "$(asked_of REFUSED web1.office.example=NOERROR localhost=NOERROR)" 'localhost status=NOERROR compare=false'
}

@test "a resolver that works, or that fails for every name, is asked for the root" {
	for status in NOERROR SERVFAIL REFUSED TIMEOUT; do
		is "$(asked_of $status)" '. type=NS'
	done
}
