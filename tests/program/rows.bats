#!/usr/bin/env bats
# What the cockpit shows and offers for a row of a table. The host replays samples of the shipped checks.

load ../tools/case.sh

setup()
{
	start_case
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir checks "$tmp/a"
	echo "{estate: e, hosts: {a: {transport: replay, replay: $tmp/a, tags: [linux, containers, compose, proxmox]}}}" >fleet.yml
}

# replay CHECK/SAMPLE...: install these checks, and sweep.
replay()
{
	for sample; do
		cp -r --no-preserve=mode "$src/checks/${sample%/*}" checks/
		/usr/bin/python3 - "$src/checks/${sample%/*}/samples/${sample#*/}.yml" "$tmp/a/${sample%/*}" <<-'END'
			import pathlib, sys, yaml
			for name, run in yaml.safe_load(open(sys.argv[1]))["samples"].items():
			    pathlib.Path(f"{sys.argv[2]}.{name}.out").write_text(run.get("stdout", ""))
			    pathlib.Path(f"{sys.argv[2]}.{name}.rc").write_text(str(run.get("exit", run.get("status", 0))))
		END
	done
	git add -A && git commit -qm "an estate"
	sweep
}

# press TABLE ROW KEY: print the screen after that key.
press()
{
	printf '%s\n' 'wait-for operator' 'resize 80x24' "type :$1" 'key enter' 'key /' "type $2" 'key enter' bottom \
		"key $3" "save-screen $tmp/screen" >"$tmp/script"
	"$opsdeck" --script "$tmp/script" --size 120x30 && cat "$tmp/screen"
}

verbs() { press "$1" "$2" p | grep -oE ' (restart|reload|stop|start|shutdown|reboot) +(container|unit|guest) ' | awk '{ print $1 }' | xargs; }

@test "Enter shows the whole text of a row first" {
	replay image-updates/held
	sed -i 's/in no volume/&, which a new container would lose: mount them, and apply that/' "$tmp/a/image-updates.images.out"
	sweep
	screen=$(press updates web/site enter)
	has "$(sed -n 4p <<<"$screen")" "web/site: held back: site has files"
	has "$(sed -n 5p <<<"$screen")" "and apply that"
	has "$(tr -s ' ' <<<"$screen")" "from latest"
}

@test "a container is among the updates only if its image has a problem" {
	replay image-age/docker-tag-moved
	has "$("$opsdeck" get updates)" "runs an older image than its tag"
	lacks "$("$opsdeck" get updates)" "less than"
}

@test "p offers only the steps that fit the state" {
	replay containers/docker-every-state units/failed timers/lab proxmox-guests/fine
	is "$(verbs containers queue)" "restart stop"
	is "$(verbs containers crashy)" "restart stop"
	is "$(verbs containers oneshot)" start
	is "$(verbs units nginx.service)" "restart reload stop"
	is "$(verbs units upload.service)" "restart start"
	is "$(verbs jobs busy.timer)" "restart stop"
	is "$(verbs jobs forgotten.timer)" start
	is "$(verbs guests '200 web')" "shutdown reboot"
	is "$(verbs guests '102 lab')" start
}
