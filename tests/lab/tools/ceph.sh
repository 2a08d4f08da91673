# shellcheck shell=bash
# A Ceph cluster in one host: three monitors, and three OSDs that keep their data in memory.

tool_packages='ceph-mon ceph-mgr ceph-osd'
tool_fleet='tags: [ceph]'

tool_setup() # ROOT HOST
{
	write "$1/etc/ceph/ceph.conf" <<-'END'
		[global]
		fsid = 6d2a5c1e-3a0f-4a57-9a7e-0f3a6b1c2d3e
		mon_host = [v2:127.0.0.1:3301,v1:127.0.0.1:6791] [v2:127.0.0.1:3302,v1:127.0.0.1:6792] [v2:127.0.0.1:3303,v1:127.0.0.1:6793]
		auth_cluster_required = none
		auth_service_required = none
		auth_client_required = none
		pid_file = /run/ceph/$type.$id.pid
		mon_data_avail_warn = 1
		# Requests that waited while there was no quorum would be reported after the healing.
		mon_op_complaint_time = 3600
		mon_allow_pool_size_one = true
		osd_crush_chooseleaf_type = 0
		osd_objectstore = memstore
		memstore_device_bytes = 268435456
		osd_pool_default_size = 2
		osd_pool_default_min_size = 1
		osd_pool_default_pg_num = 8
		osd_pool_default_pg_autoscale_mode = off
		osd_heartbeat_grace = 5
		osd_heartbeat_interval = 1
		mon_osd_min_down_reporters = 1
	END
}

start_mon() { ceph-mon -i "$1"; }
start_osd() { ceph-osd -i "$1"; }
stop() { # mon.1
	local pid
	pid=$(cat "/run/ceph/$1.pid")
	kill "$pid"
	tail --pid="$pid" -f /dev/null
}
clean() { ceph --connect-timeout 5 pg stat | grep -Eq '^([0-9]+) pgs: \1 active\+clean;'; }
health() { ceph --connect-timeout 5 health detail | grep -q "$1"; }
no_quorum() { ! timeout 10 ceph --connect-timeout 5 mon stat; } # the last monitor answers until its lease ends

tool_ready()
{
	local i id
	mkdir -p /run/ceph /var/lib/ceph/mgr/ceph-x
	monmaptool --create --fsid "$(ceph-conf --lookup fsid)" \
		--addv 1 '[v2:127.0.0.1:3301,v1:127.0.0.1:6791]' --addv 2 '[v2:127.0.0.1:3302,v1:127.0.0.1:6792]' \
		--addv 3 '[v2:127.0.0.1:3303,v1:127.0.0.1:6793]' /root/monmap
	for i in 1 2 3; do
		ceph-mon --mkfs -i "$i" --monmap /root/monmap
		start_mon "$i"
	done
	until_true 60 ceph --connect-timeout 5 mon stat
	ceph config set mon auth_allow_insecure_global_id_reclaim false
	ceph-mgr -i x
	for i in 0 1 2; do
		id=$(cat /proc/sys/kernel/random/uuid)
		ceph osd new "$id"
		mkdir -p "/var/lib/ceph/osd/ceph-$i"
		ceph-osd -i "$i" --mkfs --osd-uuid "$id"
		start_osd "$i"
	done
	until_true 60 eval 'ceph osd stat | grep -q "3 up"'
	ceph osd pool create data
	ceph osd pool application enable data rbd
	until_true 120 clean
}

turns ceph 'stop osd.2; until_true 60 health OSD_DOWN' 'start_osd 2; until_true 120 clean; until_true 60 health HEALTH_OK' warn '1 osds down'
turns ceph 'stop mon.3; until_true 60 health MON_DOWN' 'start_mon 3; until_true 120 clean; until_true 60 health HEALTH_OK' warn 'mons down'
turns ceph 'ceph osd set noout; until_true 60 health noout' 'ceph osd unset noout; until_true 60 health HEALTH_OK' warn 'noout'
turns ceph 'stop mon.2; stop mon.3; until_true 120 no_quorum' 'start_mon 2; start_mon 3; until_true 120 clean; until_true 60 health HEALTH_OK' crit 'no answer from the monitors'
