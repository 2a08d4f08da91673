#!/usr/bin/env bats
# The options with which a project starts after it was taken down.
# shellcheck disable=SC2016 # code for sh

load ../tools/case.sh

setup()
{
	start_case
	cd "$tmp"
	echo 'crm a.yml,b.yml prod.env' >last.options
	touch a.yml b.yml prod.env
}

# recalled [SETTINGS]
recalled()
{
	sh -efuc 'choose_engine() { :; }; among() { false; }; verb=up object=/srv/crm dir=. p_services= p_project= p_files= p_env= ids=;'"$(cat "$src/steps/compose.sh")"'
		last_mounts_file() { echo last; }
		container_ids() { echo "$ids"; }
		'"${1-}"'
		recall_options
		echo "$p_project:$p_files:$p_env"'
}

@test "it starts as it ran, unless it has containers or the step has options" {
	is "$(recalled)" crm:a.yml,b.yml:prod.env
	is "$(recalled ids=c1)" ::
	is "$(recalled p_project=new)" new::
}

@test "it keeps its name, and so its volumes, if a file is gone" {
	rm b.yml
	is "$(recalled)" crm::prod.env
	rm prod.env
	is "$(recalled)" crm::
}
