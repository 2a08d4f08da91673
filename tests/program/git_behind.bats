#!/usr/bin/env bats
# The check git-behind runs nothing that a checkout names, and reveals no secret.
# shellcheck disable=SC2016

load ../tools/case.sh

# compare [URL]: set $said to the result for the checkout "app".
compare()
{
	rm -f ran
	said=$(sh "$src/checks/git-behind/compare.sh" "$tmp/app" main origin "${1:--}" 2>&1) || true
	[ ! -e ran ] || fail "it ran a program of the checkout"
}

up_to_date() { compare "$@" && has "$said" "latest: $head" && has "$said" 'changes: 0'; }

# fresh STEP [OPTION...]: start with a new clone.
fresh()
{
	step=$1
	shift
	rm -rf app
	git clone -q "$@" "file://$tmp/origin" app
}

setup()
{
	start_case
	umask 022
	chmod go-w "$tmp/.gitconfig"
	cd "$tmp"

	printf '#!/bin/sh\ntouch %s/ran\nexit 1\n' "$tmp" >evil
	printf '#!/bin/sh\ntouch %s/key-used\nexec git upload-pack %s/origin\n' "$tmp" "$tmp" >ssh
	chmod +x evil ssh
	git config --global core.sshCommand "$tmp/ssh"
	git init -q -b main origin
	git -C origin commit -q --allow-empty -m one
	echo text >origin/file
	echo 'file filter=evil' >origin/.gitattributes
	git -C origin add .
	git -C origin commit -qm two
	head=$(git -C origin rev-parse HEAD)

	secret=0123456789012345678901234567890123456789
	echo "$secret" >secret
}

@test "changes are counted in each form of checkout" {
	fresh 'changed, staged, new and ignored files'
	up_to_date
	echo more >>app/file
	touch app/staged app/new app/ignored
	git -C app add staged
	echo ignored >app/.git/info/exclude
	compare
	has "$said" 'changes: 3'

	fresh 'a shallow clone with a split index, which ignores modes' --depth 1 -c core.splitIndex=true
	git -C app config core.fileMode false
	chmod +x app/file
	up_to_date

	fresh 'a linked working tree'
	mv app first
	git -C first worktree add -q -f ../app main
	git -C first config core.fsmonitor "$tmp/evil"
	up_to_date
}

@test "the commits that opsdeck has made, and that are not pushed, are counted" {
	fresh commits
	for author in opsdeck Max 'opsdeck fan' opsdeck; do git -C app commit -q --allow-empty -m m --author "$author <a@example.net>"; done
	compare
	has "$said" $'ahead: 4\nbehind: 0\nby_opsdeck: 2\n'
}

@test "no program runs that the configuration of a checkout names" {
	for key in core.fsmonitor filter.evil.clean core.sshCommand remote.origin.uploadpack; do
		fresh "$key"
		git -C app config "$key" "$tmp/evil"
		cp evil app/.git/hooks/post-index-change
		touch -d yesterday app/file
		up_to_date
		up_to_date forge:app
	done

	fresh "a filter of the account, which the checkout's attributes choose"
	git config --global filter.evil.clean "$tmp/evil"
	touch -d yesterday app/file
	up_to_date
	git config --global --unset filter.evil.clean
}

@test "no program runs that an included file, a submodule or a remote names" {
	fresh 'an included file'
	printf '[core]\nfsmonitor = %s/evil\n[remote "origin"]\nurl = /nowhere\n' "$tmp" >included
	git -C app config include.path "$tmp/included"
	up_to_date

	fresh 'a submodule'
	git -C app -c protocol.file.allow=always submodule -q add "$tmp/origin" sub
	git -C app config -f .gitmodules submodule.sub.ignore none
	git -C app/sub config core.fsmonitor "$tmp/evil"
	compare
	has "$said" "latest: $head"

	fresh 'a promisor remote'
	git -C app config remote.origin.promisor true
	git -C app config remote.origin.uploadpack "$tmp/evil"
	rm -f app/.git/objects/pack/*
	compare
	is "$said" 'cannot read the commit of refs/heads/main'

	fresh 'a URL that is a command'
	git config --global protocol.ext.allow always
	for url in "ext::$tmp/evil" "--upload-pack=$tmp/evil"; do
		git -C app config remote.origin.url "$url"
		compare
		has "$said" error:
	done
}

@test "a URL that others can change is not used with the account's key" {
	touch key-used
	fresh 'a URL that others can change'
	git -C app config remote.origin.url forge:app
	for path in app app/.git app/.git/config; do
		rm key-used
		chmod o+w $path
		compare
		has "$said" 'declare it as url'
		lacks "$said" 'url: '
		[ ! -e key-used ] || fail "it used the account's key"
		compare forge:app
		has "$said" "head: $head"
		has "$said" "latest: $head"
		chmod o-w $path
	done
}

@test "a configuration that others can change is not obeyed" {
	fresh 'a shared checkout that is also the home directory'
	git config -f app/.gitconfig core.sshCommand "$tmp/evil"
	chmod o+w app
	(HOME=$tmp/app && compare ssh://127.0.0.1:1/app)

	fresh 'a configuration that is a link to a shared file'
	mkdir linked
	git config -f shared-config core.sshCommand "$tmp/evil"
	chmod o+w shared-config
	ln -s ../shared-config linked/.gitconfig
	(HOME=$tmp/linked && compare ssh://127.0.0.1:1/app)

	fresh 'a home directory that is missing, and could appear'
	mkdir bin
	printf '#!/bin/sh\necho "$*" >&2\n' | install /dev/stdin bin/ssh
	has "$(HOME=$tmp/missing PATH=$tmp/bin:$PATH sh "$src/checks/git-behind/compare.sh" "$tmp/app" main origin forge:app)" '-F /dev/null'

	fresh "a file that the account's configuration includes"
	git config -f shared-config "url.forge:.insteadOf" http://127.0.0.1:1/
	git config --global include.path "$tmp/shared-config"
	compare http://127.0.0.1:1/app
	has "$said" error:
	git config --global --unset include.path

	step='the search for checkouts leaves a shared one to nobody'
	chmod o+w app/.git
	is "$(sh "$src/checks/git-behind/compare.sh" "$tmp/app" - - -)" 'shared: true'
}

@test "no object is written through a link" {
	fresh 'a sparse index, for which git status writes objects'
	mkdir app/in app/out victim
	touch app/in/one app/out/two
	git -C app add .
	git -C app commit -qm three
	git -C app sparse-checkout set --sparse-index in
	compare
	has "$said" 'changes: 0'
	echo new >app/in/new
	git -C app add in
	for prefix in $(seq 0 255 | xargs printf '%02x '); do
		[ -e "app/.git/objects/$prefix" ] || ln -s "$tmp/victim" "app/.git/objects/$prefix"
	done
	compare
	is "$(ls victim)" ''
}

@test "git does not see what others can write to" {
	# Without objects, git would fail.
	for path in app/.git/objects/info app/.git/refs/heads app/.git/index; do
		fresh "git does not see a repository if others can write to $path"
		git -C app pack-refs --all
		rm -f app/.git/objects/pack/*
		chmod o+w $path
		compare
		has "$said" "head: $head"
		has "$said" 'changes: shared'
	done

	fresh 'git does not see a shared remote'
	git clone -q --bare "file://$tmp/origin" shared.git
	rm -f shared.git/objects/pack/*
	chmod o+w shared.git/objects
	up_to_date "$tmp/shared.git"

	fresh 'a directory in which others can make a nested repository'
	mkdir -m 777 app/uploads
	touch app/uploads/new
	up_to_date
	echo more >>app/file
	compare
	has "$said" 'changes: 1'
	git -C app add uploads
	compare
	has "$said" 'changes: shared'
}

@test "a password in the URL is not revealed" {
	fresh 'a password in the URL'
	git -C app config remote.origin.url http://max:hunter2@127.0.0.1:1/app
	export GIT_TRACE="$tmp/trace"
	compare
	unset GIT_TRACE
	has "$(cat trace)" http://127.0.0.1:1/app
	lacks "$said$(cat trace)" hunter2
}

@test "a link to a secret does not reveal it" {
	for file in HEAD refs/heads/main packed-refs shallow config objects/info/alternates; do
		fresh "$file is a link to a secret"
		ln -sf "$tmp/secret" "app/.git/$file"
		compare
		lacks "$said" "$secret"
	done
}

@test "a mount in another namespace does not reveal a secret" {
	unshare -rm true 2>/dev/null || skip 'it needs user namespaces'
	git clone -q --bare "file://$tmp/origin" shared.git
	rm -f shared.git/objects/pack/*
	chmod o+w shared.git/objects
	fresh 'a secret that is mounted on a ref, in another namespace'
	echo "$head" >shared.git/refs/heads/main
	unshare -rm sh -c 'mount --bind secret shared.git/refs/heads/main; touch mounted; exec sleep 300' &
	wait_for test -e mounted
	chmod o+w app
	ln -s "/proc/$!/root$tmp/shared.git" app/remote
	compare "$tmp/app/remote"
	kill $!
	lacks "$said" "$secret"
}
