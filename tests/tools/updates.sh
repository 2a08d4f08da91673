# shellcheck shell=bash
# An estate of the hosts a and b, which the shipped check `updates` judges. But apt is a stand-in: each host has a file
# of the packages that wait, and the package "bad" cannot be installed.

make_updates_estate()
{
	cd "$tmp/data"
	rm steps
	cp -rL --no-preserve=mode "$src/steps" "$src/themes" .
	cat >steps/package.sh <<-END
		host=$tmp/\$(cat $tmp/host)
		do_state() {
			if mv $tmp/pause $tmp/paused 2>/dev/null; then cat $tmp/paused; fi
			for name in \$(cut -d ' ' -f 2 \$host/apt); do
				case ,\$p_except, in *,\$name,*) ;; *) echo "simulation \$name 1 2" ;; esac
			done
			cat \$host/state
		}
		do_apply() { touch \$host/lists; ! was 'simulation bad 1 2' || [ -e \$host/tolerant ]; }
		do_undo() { echo "the old versions are back"; }
	END
	echo a >"$tmp/host"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p "$tmp/a" "$tmp/b" checks/updates
	touch "$tmp"/{a,b}/{apt,lists,state}
	sed '/^commands:/,/^facts:/{/^facts:/!d}; s/^applies:.*/applies: everywhere/' "$src/checks/updates/check.yml" \
		>checks/updates/check.yml
	cat >>checks/updates/check.yml <<-'END'
		commands:
		  apt: {argv: [/bin/cat, "{scratch_dir}/apt"], read: {type: lines, empty: true}}
		  lists: {argv: [/usr/bin/stat, -c, "%Y:%n", "{scratch_dir}/lists"], read: lines}
	END
	printf '%s\n' 'estate: e' 'hosts:' >fleet.yml
	for host in a b; do echo "  $host: {transport: local, scratch_dir: $tmp/$host}"; done >>fleet.yml
	git add -A && git commit -qm "an estate"
}

publish() { printf 'Inst %s [1] (2 Debian-Security:12/stable-security [all])\n' "${@:2}" >"$tmp/$1/apt"; } # HOST PACKAGE...
briefing() { sweep && "$opsdeck" briefing; }
