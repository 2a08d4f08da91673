# shellcheck shell=bash disable=SC2154 # the variables of common.sh
# Four hosts as they are after some years without hardening, and only enrolled. store1 gives the cluster its third
# vote. Source it after common.sh.
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

all_hosts=(bastion web1 docker1 node1 node2 store1)
four=(web1 docker1 node1 node2)
db_password=Zq81hunterX old_token=old5ecretT0ken

mess_everywhere()
{
	on "$1" sh -es <<-'END'
		umask 022
		usermod -aG sudo luna
		echo 'luna ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/luna
		sed -i '/^PasswordAuthentication/d' /etc/ssh/sshd_config.d/*.conf
		echo 'PasswordAuthentication yes' >/etc/ssh/sshd_config.d/50-cloud-init.conf
		systemctl reload ssh
		systemctl -q unmask apt-daily.timer apt-daily-upgrade.timer
		# The timers run as on any Debian host, but not during the test.
		for timer in apt-daily apt-daily-upgrade; do
			mkdir /etc/systemd/system/$timer.timer.d
			printf '[Timer]\nOnCalendar=\nOnActiveSec=1d\n' >/etc/systemd/system/$timer.timer.d/lab.conf
		done
		systemctl daemon-reload
		systemctl -q enable --now apt-daily.timer apt-daily-upgrade.timer
	END
}

mess_wiki()
{
	publish app:1 one
	on docker1 install -D -m 0644 /dev/stdin /srv/wiki/compose.yaml <<-END
		services:
		  db:
		    image: $registry/app:1
		    network_mode: none
		    environment:
		      DB_PASSWORD: $db_password
		  backup:
		    image: $registry/app:1
		    network_mode: none
		    privileged: true
		    volumes:
		      - /var/run/docker.sock:/var/run/docker.sock
	END
	on docker1 sh -ec 'usermod -aG docker luna; cd /srv/wiki; docker compose up -d 2>/dev/null'
}

mess_shop()
{
	on web1 sh -es "$old_token" <<-'END'
		umask 022
		useradd -m deploy
		ssh-keygen -q -t ed25519 -N '' -C ci@forge -f /root/deploy-key
		install -d -o deploy -m 0700 /home/deploy/.ssh
		install -o deploy -m 0600 /root/deploy-key.pub /home/deploy/.ssh/authorized_keys
		printf '#!/bin/sh\necho deploying\n' | install /dev/stdin /usr/local/bin/deploy-site
		mkdir /etc/shop
		for unit in shop worker; do
			printf 'NAME=%s\nAPI_TOKEN=%s\n' $unit "$1" | install -m 0600 /dev/stdin /etc/shop/$unit.env
			printf '%s\n' '[Service]' EnvironmentFile=/etc/shop/$unit.env 'ExecStart=/bin/sleep infinity' \
				'[Install]' WantedBy=multi-user.target >/etc/systemd/system/$unit.service
			systemctl -q enable --now $unit
		done
	END
}

mess_make()
{
	local h
	lab_up
	install_build
	for h in "${four[@]}"; do mess_everywhere "$h"; done
	mess_wiki
	mess_shop
	serve_package unattended-upgrades web1 node1 node2
	serve_package unattended-upgrades docker1
}

# The cluster is younger than the enrolment, which would otherwise turn its checks on.
mess_enrol()
{
	local h
	give_max_his_key
	for h in bastion "${four[@]}"; do on "$h" sh -c 'userdel -r opsdeck-read; userdel -r opsdeck-apply' 2>/dev/null; done
	printf 'Host %s\n' "${four[@]}" | as max install -m 0600 /dev/stdin .ssh/config
	ssh -F "$ssh_config" -tt max@bastion true </dev/null 2>/dev/null # for the reference of `logins`
	as max opsdeck init ops --from-ssh-config >/dev/null
	as max sh -ec 'sed -i "/^  node[12]:/a\    without: [quorum, qdevice]" fleet.yml; git commit -qam "no cluster yet"'
	as max sudo opsdeck setup --agent luna --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
	deck max host enrol --all --yes >"$tmp/enrol" 2>&1 </dev/null || fail "enrol: $(tail "$tmp/enrol")"
	keep_logins
}
