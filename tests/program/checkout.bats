#!/usr/bin/env bats
# What opsdeck-checkout does to a real checkout, whose hooks and filters must never run. tests/lab/test_checkout_commits.sh has the steps.

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	umask 022
	git init -q --bare -b main remote
	git clone -q remote laptop 2>/dev/null
	push 'mkdir wiki; echo 1 | tee wiki/{compose.yaml,site.conf} notes; echo .env >.gitignore'
	git clone -q remote host
	first=$(git -C host rev-parse HEAD)
	printf '%s\n' '#!/bin/sh' "echo \"\$0 \$*\" >>$PWD/ran" 'exit 1' | install /dev/stdin trap
	for hook in {pre,post}-commit post-{merge,checkout,index-change} pre-push reference-transaction; do ln -s "$PWD/trap" "host/.git/hooks/$hook"; done
	printf '[%s]\n%s\n' core "fsmonitor=$PWD/trap" 'filter "trap"' "clean=$PWD/trap" 'filter "trap"' "smudge=$PWD/trap" \
		commit gpgSign=true gpg "program=$PWD/trap" >>host/.git/config
	echo 'notes filter=trap' >host/.git/info/attributes
	echo 'my work' >>host/notes
}

push() { (cd laptop && eval "$1" >/dev/null && git add -Af && git commit -qm change && git push -q origin HEAD:main); }
checkout() { sh "$src/src/host/opsdeck-checkout.sh" "$tmp/host" "$@" 2>&1; }
own_git() { git -C host -c core.hooksPath=/dev/null -c core.fsmonitor=false -c filter.trap.clean= -c commit.gpgSign=false "$@"; }
changes() { own_git status --porcelain | paste -sd ,; }
fetch() { last=$(checkout pending | sed -n '$s/^commit //p'); }
ran_nothing() { [ ! -e ran ] || fail "git has run $(cat ran)"; }

@test "only the edited file is committed, and only its own commits are pushed" {
	echo 2 >host/wiki/site.conf
	own_git add wiki/site.conf
	echo TAG=1 >host/.env
	is "$(checkout status wiki/compose.yaml) $(checkout status wiki/site.conf) $(checkout status .env)" 'commit changed untracked'
	echo 2 >host/wiki/compose.yaml
	checkout commit 'wiki: 1 to 2' P-7 wiki/compose.yaml
	is "$(changes)" ' M notes,M  wiki/site.conf'
	has "$(own_git log -1)" 'Proposal: P-7'
	checkout push
	is "$(git -C remote log -1 --format=%s main)" 'wiki: 1 to 2'
	own_git commit -qm mine
	refused 3 '' checkout push
	step='nor one of its own that was amended'
	own_git commit -q --amend --date=2020-01-01 -m $'a\n\nMade-by: opsdeck'
	refused 3 '' checkout push
	ran_nothing
}

@test "no commit makes the branches diverge, or joins a merge" {
	push 'echo 2 >other'
	fetch
	is "$(checkout status wiki/compose.yaml)" behind
	echo "$last" >host/.git/MERGE_HEAD
	is "$(checkout status wiki/compose.yaml) $(checkout check "$first" "$last")" 'busy busy'
}

@test "a move and its undo keep modes and other work" {
	chmod 600 host/wiki/site.conf
	push 'echo 2 >wiki/site.conf; rm wiki/compose.yaml; mkdir "new one"; echo 2 >"new one/*"'
	fetch
	is "$(checkout check "$first" "$last")" ''
	checkout move "$first" "$last"
	is "$(own_git rev-parse HEAD) $(stat -c %a host/wiki/site.conf) $(changes)" "$last 600  M notes"
	echo 'by a container' >host/wiki/site.conf
	mkdir host/wiki/compose.yaml
	is "$(checkout undo "$first" "$last" .aside)" wiki/site.conf
	is "$(own_git rev-parse HEAD) $(stat -c %a host/wiki/site.conf) $(changes)" "$first 600  M notes,?? wiki/site.conf.aside"
	is "$(cat host/wiki/site.conf.aside)" 'by a container'
	ran_nothing
}

@test "modes follow a rename and outlast a deletion, and going back keeps what is staged" {
	chmod 600 host/wiki/{site.conf,compose.yaml}
	push 'echo 2 >run; echo file >swap; mkdir tree; echo x >tree/x; echo other text >wiki/site.conf'
	fetch
	checkout move "$first" "$last"
	before=$last
	push 'chmod +x run; mv wiki/site.conf wiki/new.conf; rm -r wiki/compose.yaml swap tree; mkdir swap; echo y >swap/y; echo z >tree'
	fetch
	is "$(checkout check "$before" "$last")" ''
	checkout move "$before" "$last"
	is "$(stat -c %a host/{run,wiki/new.conf} | xargs)" '755 600'
	is "$(checkout undo "$before" "$last" .aside)$(changes) $(stat -c %a host/{run,wiki/{site.conf,compose.yaml}} | xargs)" ' M notes 644 600 600'
	own_git add notes
	echo more >>host/notes
	checkout move "$before" "$first"
	is "$(own_git rev-parse HEAD) $(changes)" "$first MM notes"
	ran_nothing
}

@test "a file outside a sparse checkout, or with CRLF in git, has no changes" {
	push 'printf "a\r\n" >dos; mkdir far; echo 1 >far/file'
	fetch
	checkout move "$first" "$last"
	own_git config core.autocrlf input
	own_git update-index --skip-worktree far/file
	rm host/far/file
	is "$(checkout uncommitted dos far/file notes)" notes
}

@test "a move that was cut short is undone" {
	push 'echo 2 | tee wiki/{site.conf,compose.yaml,new}'
	fetch
	cp laptop/wiki/new host/wiki
	rm host/wiki/site.conf
	is "$(checkout undo "$first" "$last" .aside)$(changes)" ' M notes'
}

@test "nothing that is not committed is overwritten" {
	mkdir host/data
	echo mine | tee host/.env host/data/rows host/plain >/dev/null
	push 'mkdir plain; echo 2 | tee .env data notes plain/x "a\"b" vault; echo "vault filter=crypt" >.gitattributes'
	fetch
	is "$(checkout check "$first" "$last" | sort | paste -sd ,)" \
		'changed .env,changed data,changed notes,changed plain/x,filtered notes,filtered vault,unusual "a\"b"'
	ran_nothing
}

@test "a commit that was not pushed is merged with those of the remote" {
	echo 2 >host/wiki/compose.yaml
	checkout commit 'wiki: 1 to 2' P-7 wiki/compose.yaml
	for step in 2 3; do
		before=$(own_git rev-parse HEAD)
		push "echo $step >wiki/site.conf"
		fetch
		is "$(checkout pending | tail -n 1) $(own_git rev-parse HEAD)" "commit $last $before"
		is "$(checkout check "$before" "$last")" ''
		checkout move "$before" "$last"
		is "$(cat host/wiki/{compose.yaml,site.conf} | xargs) $(changes)" "2 $step  M notes"
	done
	step='the way back'
	is "$(checkout check "$last" "$before")" ''
	checkout move "$last" "$before"
	is "$(cat host/wiki/{compose.yaml,site.conf} | xargs)" '2 2'
	step='a merge that has anything else'
	is "$(checkout check "$before" "$(own_git commit-tree -p "$before" -p origin/main -m other "$first^{tree}")")" foreign
	ran_nothing
}

@test "new commits also come first after one that was not pushed, unless they conflict" {
	echo 2 >host/wiki/compose.yaml
	checkout commit 'wiki: 1 to 2' P-7 wiki/compose.yaml
	push 'echo 2 >wiki/site.conf'
	fetch
	is "$(checkout status wiki/site.conf)" behind
	push 'echo 3 >wiki/compose.yaml'
	fetch
	is "$last$(checkout status wiki/site.conf)" commit
}

@test "what a forced push has dropped is neither merged nor pushed again" {
	push 'echo 2 >wiki/site.conf'
	push 'echo 2 >other'
	fetch
	checkout move "$first" "$(git -C laptop rev-parse HEAD^)"
	git -C laptop reset -q --hard "$first"
	git -C laptop push -qf origin HEAD:main
	push 'echo 2 >third'
	is "$(checkout pending | tail -n +2 | paste -sd ,)" 'ahead 1,behind 1,dropped 1'
	step='the commit that was cloned'
	rm -rf host
	git clone -q remote host
	git -C laptop push -qf origin "$first:main"
	is "$(checkout pending | tail -n +2 | paste -sd ,)" 'ahead 1,behind 0,dropped 1'
	step='one of its own'
	own_git reset -q --keep "$first"
	echo 2 >host/wiki/compose.yaml
	checkout commit 'wiki: 1 to 2' P-7 wiki/compose.yaml
	checkout push
	git -C laptop push -qf origin "$first:main"
	fetch
	refused 3 '' checkout push
}

@test "neither wrong dates nor a shallow fetch are taken for a forced push" {
	push 'echo 2 >other'
	fetch
	checkout move "$first" "$last"
	echo 2 >host/wiki/compose.yaml
	checkout commit 'wiki: 1 to 2' P-7 wiki/compose.yaml
	for day in {1..8}; do GIT_COMMITTER_DATE="2001-01-0$day 00:00" push "echo day $day >other"; done
	fetch
	is "$(checkout pending | tail -n +2 | paste -sd ,)" "ahead 1,behind 8,commit $last"
	step='a shallow fetch'
	rm -rf host
	git clone -q --depth 1 "file://$PWD/remote" host
	push 'echo 3 >other'
	git -C host fetch -q --depth 1
	is "$(checkout pending | tail -n +2 | paste -sd ,)" 'behind 1,history cut'
	git -C host fetch -q --unshallow
	fetch
	is "$last" "$(git -C laptop rev-parse HEAD)"
}

@test "a merge follows a renamed file, and needs no new git for different files" {
	push 'seq 20 >wiki/compose.yaml'
	fetch
	checkout move "$first" "$last"
	echo 21 >>host/wiki/compose.yaml
	checkout commit 'wiki: 20 to 21' P-7 wiki/compose.yaml
	push 'echo 2 >other'
	fetch
	mkdir bin
	printf '%s\n' '#!/bin/sh' 'case $* in *merge-tree*) exit 129 ;; esac' "exec $(command -v git) \"\$@\"" | install /dev/stdin bin/git
	is "$(PATH=$PWD/bin:$PATH checkout pending | tail -n 1)" "commit $last"
	push 'mv wiki/compose.yaml wiki/new.yaml'
	is "$(PATH=$PWD/bin:$PATH checkout pending | tail -n 1)" 'behind 2'
	fetch
	is "$(checkout text "$last" wiki/new.yaml | tail -n 1)" 21
	ran_nothing
}

@test "only the commits of the remote are moved between" {
	own_git commit -qam mine
	mine=$(own_git rev-parse HEAD)
	push 'echo conflict >notes'
	is "$(checkout pending | tail -n +2 | paste -sd ,)" 'ahead 1,behind 1'
	last=$(git -C laptop rev-parse HEAD)
	is "$(checkout check "$mine" "$first") $(checkout check "$first" "$last")" 'foreign moved'
	refused 3 '' checkout move "$first" "$last"
	refused 3 '' checkout undo "$first" "$last" .aside
}

@test "the files of a commit are unpacked whatever its attributes say" {
	push 'echo "wiki/* export-ignore" >.gitattributes'
	fetch
	checkout unpack "$last" "$PWD/tree"
	is "$(cat tree/wiki/compose.yaml tree/notes | xargs) $(changes)" '1 1  M notes'
	ran_nothing
}

@test "an undo follows no link that a container has left" {
	push 'echo 2 >wiki/site.conf'
	fetch
	checkout move "$first" "$last"
	mkdir outside
	echo theirs >outside/site.conf
	rm -r host/wiki
	ln -s ../outside host/wiki
	checkout undo "$first" "$last" .aside
	is "$(ls outside) $(cat outside/site.conf host/wiki/site.conf | xargs)" 'site.conf theirs 1'
}
