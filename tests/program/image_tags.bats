#!/usr/bin/env bats
# Where opsdeck-images finds the tag of an image, and what it would write there. tests/lab/test_checkout_tags.sh has the real Compose.
# shellcheck disable=SC2016

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	chmod 711 .
	mkdir bin shop
	cat "$src"/src/host/unprivileged/images/{common,places,rights}.pl | install -m 644 /dev/stdin unprivileged.pl
	cat "$src"/src/host/{images/common,without_rights,images/{projects,tag_files,services,commits}}.pl |
		sed -E "s#^(my .UNPRIVILEGED = ).*#\1'./unprivileged.pl';#" >functions
	echo 'print_tag_edits(@ARGV)' | cat functions - >edits
	echo 'print_project_changes(@ARGV)' | cat functions - >changes
	printf '%s\n' '#!/bin/sh' "cat $PWD/others" | install /dev/stdin bin/docker
	touch others running
	PATH=$PWD/bin:$PATH
}

# edits COMPOSE ENV OLD NEW...: print "FILE NEW-SETTING" for each edit, or why there is none. The old setting must be at its offset.
edits()
{
	local word file at old new
	printf '%b' "$1" >shop/compose.yaml
	printf '%b' "$2" >shop/.env
	find "$PWD/shop" -name '*.y*ml' | sed 's/^/file /' | cat - running | perl edits "$PWD/shop" '' "${@:3}" 2>&1 | while read -r word file at old new _; do
		if [ "$word" != edit ]; then
			echo "$word $file ${at#"$PWD"/}"
			continue
		fi
		printf -v old %b "$old"
		[ "$(tail -c +$((at + 1)) "$file" | head -c ${#old})" = "$old" ] || echo "the offset is wrong"
		printf '%s %b\n' "${file#"$PWD"/shop/}" "$new"
	done | paste -sd '|'
}

@test "a tag is changed where it is written" {
	while IFS='|' read -r compose env old new wanted; do
		step="$compose, $env"
		is "$(edits "$compose" "$env" "$old" "$new")" "$wanted"
	done <<-'END'
		  image: a:1.0\r\n||a:1.0|a:1.1|compose.yaml image: a:1.1
		x-image: &i "a:1"\nx-app: &j a:1||a:1|a:2|compose.yaml x-app: &j a:2|compose.yaml x-image: &i "a:2
		b: {init: true, image: h:5000/a:1, command: a:1}||h:5000/a:1|h:5000/a:2|compose.yaml image: h:5000/a:2
		# image: a:1\n image: a:10\n base_image: a:1\n command: echo image: a:1||a:1|a:2|fixed unwritten a:1
		image: a:${T}|T=0\n# T=1\nT="1" # pinned\n|a:1|a:2|.env T="2
		image: a:$T|\xef\xbb\xbfexport T = 1\r\n|a:1|a:2|.env T = 2
		image: a:v${T:?set # it}-slim|T=1.2|a:v1.2-slim|a:v11.2-slim|.env T=11.2
		image: a:${T:-1}||a:1|a:2|compose.yaml image: a:${T:-2}
		image: a:${T:-1}|T=|a:1|a:2|compose.yaml image: a:${T:-2}
		image: a:${T-0}|T=1|a:1|a:2|.env T=2
		image: a:${T:-${U:-1}}||a:1|a:2|compose.yaml image: a:${T:-${U:-2}}
		image: ${R:-h.io}/a:1||h.io/a:1|h.io/a:2|compose.yaml image: ${R:-h.io}/a:2
		image: ${I}|V=1\nI=a:${V}|a:1|a:2|.env V=2
		image: a:${T:+1}|T=yes|a:1|a:2|compose.yaml image: a:${T:+2}
		image: a:${A}.${B}|A=1\nB=9|a:1.9|a:2.0|fixed split a:1.9
		image: a:${T}|T=${T}|a:1|a:2|fixed unwritten a:1
		image: a:${T}||a:1|a:2|fixed unwritten a:1
		image: a:${T}\n command: --as $T|T=1|a:1|a:2|fixed reused T
		image: a:${T}\n command: $$T $TT # $T|T=1|a:1|a:2|.env T=2
	END
}

@test "all images of a project are tried in one run, each alone" {
	printf '%s\n' 'image: a:${T}' 'image: b:${T}' 'image: c:7' 'image: d:latest' >shop/compose.yaml
	echo T=1 >shop/.env
	is "$(echo "file $PWD/shop/compose.yaml" | perl edits "$PWD/shop" '' a:1 - b:1 - c:7 - d:latest - e:1 - 2>&1 |
		awk '{ sub(/.*\//, "", $3); print $1, $2, $3, $7 }' | xargs)" 'a:1 edit .env T b:1 edit .env T c:7 edit compose.yaml e:1 fixed unwritten'
}

@test "a digest and its tag may be in two files" {
	old=sha256:$(printf %064d 1) new=sha256:$(printf %064d 2)
	is "$(edits "image: a:\${T}@$old" T=1 "a:1@$old" "a:2@$new")" ".env T=2|compose.yaml image: a:\${T}@$new"
	is "$(edits "image: a:\${T:-1}@$old" '' "a:1@$old" "a:2@$new")" "compose.yaml image: a:\${T:-2}@$new"
	is "$(edits "image: a@$old" '' "a@$old" "a@$new")" "compose.yaml image: a@$new"
}

@test "the subject of a commit has the digests if the tag stays" {
	subject() { p_from=$1 p_to=$2 object=/srv/shop sh -c '. "$0/image_tags.sh"; . "$0/image_updates.sh"; commit_subject' "$src/steps"; }
	old=sha256:$(printf 1%063d 0) new=sha256:$(printf 2%063d 0)
	is "$(subject "h:5000/a@$old,b:1@$old,c:3" "h:5000/a@$new,b:2@$new,c:3@$new")" 'shop: a latest@100000000000 to latest@200000000000, b 1 to 2'
}

@test "an edit is committed even if the checkout is behind its remote" {
	is "$(sh -c '. "$0/image_tags.sh"; need_edits() { :; }; edited_files() { :; }
		git_status() { printf "%s .env /p\n" behind changed; }; edits_state' "$src/steps" | paste -sd ,)" 'git commit .env /p,git changed .env /p'
}

@test "no revert is promised that would move another service" {
	# revert FROM TO: the services run a:1, a:1, a:2 and a:3.
	revert()
	{
		p_from=$1 p_to=${2//,/@d,}@d object=/p sh -c '. "$0/image_updates.sh"
			containers() { printf "s c running %s id\n" a:1 a:1 a:2 a:3; }; facts() { sed "s/^/$1 /"; }; pick() { cat; }
			warn_unconfirmed() { :; }; old() { :; }; updated_services() { :; }; replaced_services() { :; }; names() { :; }; losses() { :; }
			may_lose_files() { :; }; show_losses() { :; }; show_data() { :; }; show_commits() { :; }; show_rollback() { :; }; each_conversion() { :; }
			show_update' "$src/steps" 2>&1 | grep -Ev '^(add|remove) '
	}
	is "$(revert a:1 a:4)" 'revert update /p from=a:4 to=a:1@'
	is "$(revert a:2,a:3 a:3,a:4)" 'revert update /p from=a:3,a:4 to=a:2@,a:3@'
	is "$(revert a:1 a:2)" 'names-merge a:2'
	is "$(revert a:2,a:3 a:4,a:4)" 'names-merge a:4'
}

@test "a checkout is tested once for all its files, and git runs in no other" {
	mkdir -p {shop,wiki}/.git
	is "$(object=$PWD/shop sh -c '. "$0/../src/host/runner/preview.sh"; . "$0/image_tags.sh"; among() { :; }; in_checkout() { echo commit; }
		may_use_checkout() { echo tested; [ "$1" = "$object" ]; }; git_status a b "$PWD"/wiki/c "$PWD"/wiki/d' "$src/steps" | cut -d ' ' -f 1 | xargs)" \
		'tested commit commit tested distrusted tested distrusted'
}

@test "no other running image moves with it" {
	both='image: a:${T}\nimage: b:${T}'
	is "$(edits "$both" T=1 a:1 a:2)" '.env T=2'
	echo 'runs b:1' >running
	is "$(edits "$both" T=1 a:1 a:2)" 'fixed sibling b:1'
	is "$(edits "$both" T=1 a:1 a:2 b:1 b:2)" '.env T=2'
	has "$(edits "$both" T=1 a:1 a:2 b:1 b:3)" 'fixed sibling'

	step='that of another project'
	mkdir wiki
	ln -s ../shop/.env wiki/.env
	printf '%s\t\t%s\n' "$PWD/wiki" "$PWD/wiki/compose.yaml" >others
	echo 'image: c:${U}' >wiki/compose.yaml
	is "$(edits 'image: a:${T}' 'T=1\nU=1' a:1 a:2)" '.env T=2'
	echo 'image: c:${T}' >wiki/compose.yaml
	is "$(edits 'image: a:${T}' T=1 a:1 a:2)" 'fixed shared wiki'
	echo 'include: [../shop/compose.yaml]' >wiki/compose.yaml
	is "$(edits 'image: a:1' '' a:1 a:2)" 'fixed shared wiki'

	step='that of another project in the same directory'
	printf '%s\t\t%s\t%s\n' "$PWD/shop" "$PWD/shop/compose.yaml" second >others
	echo 'project second' >running
	is "$(edits 'image: a:1' '' a:1 a:2)" 'compose.yaml image: a:2'
	echo 'project first' >running
	is "$(edits 'image: a:1' '' a:1 a:2)" 'fixed shared shop'
}

@test "an included file sees the variables beside it" {
	mkdir shop/db shop/bare
	echo 'image: b:1' >shop/bare/bare.yml
	echo 'image: a:${T}' >shop/db/db.yml
	echo T=1 >shop/db/.env
	is "$(edits 'include: [db/db.yml]' '' a:1 a:2)" 'db/.env T=2'
	is "$(edits 'include: [db/db.yml]' T=3 a:3 a:4)" '.env T=4'
}

@test "every new setting that is not known to be harmless is a right" {
	echo '{"name": "p", "services": {"a": {"image": "a:1", "cap_drop": ["ALL"], "user": "7", "cap_add": ["CHOWN"]}, "old": {"image": "o"}}}' >old
	cat >new <<-'END'
		{"name": "p", "volumes": {"own": {"name": "p_own"}, "etc": {"name": "p_etc", "driver_opts": {"device": "/etc", "o": "password=hunter"}}},
		 "secrets": {"s": {"file": "/root/key"}}, "networks": {"default": {"name": "p_default"}, "n": {"name": "proxy"}},
		 "services": {"a": {"image": "a:2", "user": "7", "cap_add": ["CHOWN", "SYS_ADMIN"], "environment": {"A": "hunter"}, "privileged": true, "init": true,
		  "networks": {"default": null, "n": null}, "secrets": [{"source": "s"}], "pid": "host", "unheard_of": {"token": "hunter"},
		  "ports": [{"published": "80", "target": 8080}], "volumes": [{"type": "volume", "source": "own"}, {"type": "volume", "source": "etc"},
		  {"type": "bind", "source": "/\nimage x", "read_only": true}]}, "idle": {"image": "i", "profiles": ["x"]}}}
	END
	is "$(perl changes old new a 2>&1 | sed 's/#.*/#/')" "$(printf '%s\n' changed 'service changed a' 'gains a '{'cap_add SYS_ADMIN','networks proxy','pid host'} \
		'gains a '{'ports 80:8080/tcp','privileged true','secrets /root/key','unheard_of #','volumes /etc','volumes /?image x, read-only'} \
		'loses a cap_drop ALL' 'image a:2' 'service added idle' 'service removed old' 'drops old')"
	step='networks and mounts count with their whole definitions'
	echo '{"name": "p", "networks": {"n": {"name": "p_n", "internal": true}}, "services": {"a": {"image": "a", "networks": {"n": null}}, "b": {"image": "a", "network_mode": "none"}}}' >old
	echo '{"name": "p", "networks": {"n": {"name": "p_n", "driver": "macvlan"}}, "volumes": {"v": {"name": "p_v", "external": true}}, "secrets": {"s": {"environment": "S"}},
		"services": {"a": {"image": "a", "networks": {"n": null}}, "b": {"image": "a", "secrets": [{"source": "s"}],
		"volumes": [{"type": "volume", "source": "v"}, {"type": "bind", "source": "/mnt", "bind": {"propagation": "rshared"}}]}}}' >new
	is "$(perl changes old new 2>&1 | grep -E '^(gains|loses)' | paste -sd '|')" \
		'gains a networks p_n, macvlan|loses a networks internal n|gains b secrets $S|gains b volumes p_v|gains b volumes /mnt, rshared|loses b network_mode none'
	is "$(perl changes old old 2>&1)" ''
}

@test "new env files are rights, also those that Compose does not find" {
	project='{"name": "p", "services": {"a": {"image": "a"}}}'
	printf '%s\n' "$project" '{"services": {"a": {"env_file": [{"path": "/p/.env"}]}}}' >old
	printf '%s\n' "$project" '{"services": {"a": {"env_file": [{"path": "/p/.env"}, {"path": "/root/x", "required": false}]}, "idle": {}}}' >new
	is "$(perl changes old new a 2>&1 | paste -sd '|')" 'changed|service changed a|gains a env_file /root/x|image a'
	step='Compose cannot list them'
	printf '%s\n' "$project" unlisted >new
	is "$(perl changes new new a 2>&1)" unlisted
}

@test "the files of another project cannot use up the memory" {
	mkdir wiki
	printf '%s\t\t%s\n' "$PWD/wiki" "$PWD/wiki/compose.yaml" >others
	printf '%s\n' {1..200}.yml >wiki/compose.yaml
	truncate -s 7M wiki/{1..200}.yml
	is "$(ulimit -d 500000 && edits 'image: a:1' '' a:1 a:2)" 'compose.yaml image: a:2'
}

@test "root opens nothing but plain files for another project" {
	mkfifo device
	printf '%s\t\t%s\n' "$PWD/wiki" "$PWD/device" >others
	# The writer waits for the first reader, and its text is lost if that is not the test.
	echo untouched >device 3>&- &
	is "$(edits 'image: a:1' '' a:1 a:2)" 'compose.yaml image: a:2'
	is "$(timeout 20 cat device)" untouched
}

@test "another directory of the same name matters only if it has one of the services" {
	shares() { printf '%s\n' 'web /srv/shop' "$1" >others && object=/srv/shop sh -c '. "$0/image_updates.sh"; shares_a_service && echo yes' "$src/steps"; }
	is "$(shares 'db /srv/shop two')" ''
	is "$(shares 'web /srv/shop two')" yes
}

@test "the view gets the included files of a project without a run of Compose for each" {
	printf '%s\n' 'x: [a.yml]' include: "  - path: 'db/db.yml' # why" '# - old.yml' '- ../up.yaml' '  - /srv/x.yml' '  - ${D}/v.yml' services: '  - no.yml' >shop/compose.yaml
	is "$(sh -c '. "$0/src/host/runner/view.sh"; newline="
" on_file=: request_max_bytes=999 included="" wanted=shop/compose.yaml
		among() { :; }; is_kernel() { false; }; bind_file() { :; }; run_in_view() { echo "$@"; }
		add_used() { [ -n "$wanted" ] && add_file "$wanted" && wanted=""; }
		fill_view echo compose' "$src" | paste -sd '|')" 'compose|ls -dL -- shop/db/db.yml shop/db/.env shop/../up.yaml shop/../.env /srv/x.yml /srv/.env|compose'
	while IFS='|' read -r step wanted; do
		printf '%b' "$step" >shop/compose.yaml
		is "$(sh -c '. "$0/src/host/runner/view.sh"; includes_of shop/compose.yaml' "$src" | xargs)" "$wanted"
	done <<-'END'
		include: [a/a.yml, "b.yml", my c.yml] # d.yml|shop/b.yml shop/.env shop/a/a.yml shop/a/.env
		include:\r\n\r\n- a.yml\r\nx:\r\n- b.yml|shop/a.yml shop/.env
		include:\n- path: a/a.yml\n  env_file: e|shop/a/a.yml
		include:\n- path:\n  - a/a.yml\n  - b/b.yml|shop/a/a.yml shop/b/b.yml
	END
}
