#!/usr/bin/env bats
# Which projects a commit may touch, what Compose gets of their env files, and what a rollback clears away. Git and Docker are
# stand-ins; tests/lab/test_checkout_commits.sh has the real ones.
# shellcheck disable=SC2016 # code for sh

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	mkdir -p stacks/{wiki/data,common} scratch/env
	echo 'services: {}' >stacks/wiki/compose.yaml
	echo "$tmp/stacks/common/compose.yaml" >scratch/changed
	echo "wiki-app-1 app $tmp/stacks/wiki/data" >scratch/mounts
	touch read-now tracked barred
}

# call COMMAND: the files `read-now`, `tracked` and `barred` have paths.
call()
{
	sh -efuc 'need_root() { :; }; '"$(cat "$src"/src/host/no_links.sh "$src"/steps/checkout{,_resolve}.sh)"'
		object=$PWD/stacks scratch=$PWD/scratch dir=$PWD
		may_obey() { :; }
		is_barred() { grep -qxF "$1" "$dir/barred"; }
		try_compose() { compose_files=$(cat read-now); }
		describe_project() { echo "app:1.0-${1##*/}"; }
		in_checkout() { grep -qxF "$3" tracked || echo "$3"; }
		'"$1"
}

is_touched() { call 'may_be_touched "$object/wiki" "$object/wiki/compose.yaml -" && echo yes || echo no'; }
copy_env() { call 'copy_env_files "$object/'"${1:-wiki}"'" - -'; }
copied() { paste -sd ' ' "scratch/env$tmp/$1"; }

@test "a project that can reach out of its directory may be touched" {
	is "$(is_touched)" no
	for step in 'ln -s ../common lib' 'echo "context: .." >more.yml' 'echo A=../common >.env' "echo A=$tmp/stacks >.env"; do
		(cd stacks/wiki && eval "$step")
		is "$(is_touched)" yes
		rm -f stacks/wiki/{lib,more.yml,.env}
	done
}

@test "the data of containers is not searched" {
	mkdir -p stacks/wiki/.opsdeck-data
	echo A=../common | tee stacks/wiki/{data,.opsdeck-data}/a.env
	is "$(is_touched)" no
	copy_env
	is "$(find scratch/env ! -type d)" ''
	step='but a file there that the project reads is copied'
	echo "$tmp/stacks/wiki/data/a.env" >read-now
	copy_env
	is "$(copied stacks/wiki/data/a.env)" A=../common
}

@test "an unapproved commit sees no secret of an env file" {
	step='the values of secrets'
	printf '%s\n' PORT=8080 PASSWORD=1234 export\ WORD=\"hunter\" TAG=1.0-wiki >stacks/wiki/.env
	copy_env
	is "$(copied stacks/wiki/.env)" 'PORT=8080 PASSWORD=/hidden-PASSWORD WORD=/hidden-WORD TAG=1.0-wiki'
	step='nor a number of a barred one'
	echo "$tmp/stacks/wiki/.env" >barred
	copy_env
	is "$(copied stacks/wiki/.env)" 'PORT=/hidden-PORT PASSWORD=/hidden-PASSWORD WORD=/hidden-WORD TAG=1.0-wiki'
}

@test "a shared env file keeps the tags of all its projects" {
	printf '%s\n' A=1.0-wiki B=1.0-common >stacks/.env
	copy_env wiki
	copy_env common
	is "$(copied stacks/.env)" 'A=1.0-wiki B=1.0-common'
}

@test "a link brings no file along" {
	step='a link to a private file'
	echo NUMBER=4711 >private
	ln -s "$tmp/private" stacks/wiki/planted.env
	copy_env
	is "$(find scratch/env -type f)" ''
	step='and leads to what the commit has there'
	echo PRIVILEGED=false >stacks/.env
	echo .env >tracked
	ln -s ../.env stacks/wiki/.env
	copy_env
	is "$(find scratch/env -type f)$(readlink "scratch/env$tmp/stacks/wiki/.env")" "$tmp/stacks/.env"
}

@test "a rollback removes the directories that Docker has made in place of deleted files" {
	printf 'changed %s\n' wiki/{site.conf,conf/sites/a,compose.yaml,link/kept} >described
	mkdir -p stacks/wiki/{site.conf,conf} outside/kept
	ln -s "$tmp/outside" stacks/wiki/link
	call remove_empty_directories
	is "$(cd stacks/wiki && echo * link/*)" 'compose.yaml data link link/kept'
}
