#!/usr/bin/env bats
# The real cockpit in tmux, with a real server and sshd: shell, editor, clipboard, the user's own commands, mouse,
# holding the screen, cancelling a sweep. Keys are typed only after the screen shows who will read them.

load ../tools/case.sh
load ../tools/terminal.sh

clean_up()
{
	exec 9>&-
	screen -X quit >/dev/null 2>&1 || true
	for socket in inner outer; do tmux -S "$tmp/$socket" kill-server 2>/dev/null || true; done
	"$src/tests/lab/loopback" stop "$tmp/sshd"
}

settings() { find "$tmp/.config/opsdeck" -printf '%p %i %s %C@\n' | sort; }
editor() { echo "file=\$1; $1" >"$tmp/editor"; }

setup()
{
	start_case

	export LC_ALL=C.UTF-8 SHELL=/bin/sh SCREENDIR="$tmp/screens" TMPDIR="$tmp" VISUAL="sh $tmp/editor"

	LOOPBACK_EXTRA="SetEnv HOME=$tmp" "$src/tests/lab/loopback" 2 "$tmp/sshd"
	gate=$(sed -n 1p "$tmp/sshd/hosts.tsv" | cut -f 3)
	port=$(sed -n 2p "$tmp/sshd/hosts.tsv" | cut -f 3)
	umask 022
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/slow runbooks "$tmp/box" "$tmp/bin" "$tmp/.config/opsdeck"
	cp -r "$src/themes" "$tmp/data"
	cp -r "$src/checks/files" "$src/checks/reachable" checks
	echo '# Files' >runbooks/files.md
	cat >checks/slow/check.yml <<-END
		title: Slow
		about: Waits while the test holds a lock.
		applies: everywhere
		commands: {wait: {argv: [/usr/bin/flock, $tmp/lock, /usr/bin/echo, free], read: lines, timeout: 4m}}
		facts: "{}"
		rules: [{when: "false", state: warn, say: '"never"'}]
		ok: '"free"'
	END
	cat >fleet.yml <<-END
		estate: hands
		sweep: {every: 24h, deadline: 5m}
		identities: {read: $(id -un), apply: $(id -un)}
		hosts:
		  here: {transport: local, labels: [scratch], scratch_dir: $tmp/box}
		  far: {address: 127.0.0.1, port: $port, jump: "127.0.0.1:$gate"}
	END
	git add -A && git commit -qm "an estate"
	echo right >"$tmp/box/motd"
	"$opsdeck" sweep >/dev/null
	adopt here >/dev/null
	cat >"$tmp/.config/opsdeck/keys.yml" <<-END
		mouse: true
		aliases: {box: "fleet /-t scratch"}
		commands:
		  note: {key: ctrl-n, run: [sh, -c, 'env >"\$0"', "$tmp/noted"], pause: false}
	END
	written=$(settings)
	# ssh ignores HOME.
	printf 'IdentityFile %s\nUserKnownHostsFile %s\n' "$tmp/sshd/key" "$tmp/sshd/known_hosts" >"$tmp/ssh_config"
	printf '#!/bin/sh\nexec %s -F %s "$@"\n' "$(command -v ssh)" "$tmp/ssh_config" >"$tmp/bin/ssh"
	chmod +x "$tmp/bin/ssh"
	PATH=$tmp/bin:$PATH
	terminal new-session -d -x 140 -y 40 cat
	terminal set-option -s set-clipboard on
}

@test "a read-only cockpit starts no program" {
	is_answered() { is_shown "note: " || is_shown "note is"; }
	cockpit "$opsdeck --read-only"
	keys C-n
	until_true is_answered
	[ ! -e "$tmp/noted" ] || fail "the command ran"
	shows "note: a read-only cockpit starts no programs"
	keys s
	shows "shell: a read-only cockpit"
	keys e
	shows "edit: this cockpit is read-only"
	leave
	is "$(settings)" "$written"
}

@test "the clipboard works directly, and through tmux and screen" {
	is_copied() { case $(terminal show-buffer 2>&1) in *"  far  jump host"*) ;; *) return 1 ;; esac }
	for through in "" "tmux -u -S $tmp/inner -f /dev/null new-session" "screen -U -c /dev/null"; do
		cockpit "TMUX= TERM=xterm-256color $through $opsdeck"
		terminal set-buffer none
		enter ':fleet /^far'
		shows "1 of 2"
		keys y
		until_true is_copied
		leave
	done
	is "$(settings)" "$written"
}

@test "pause, mouse, commands, editor and shell work in a real terminal" {
	step="a paused screen stays as it is"
	has_state() { "$opsdeck" sweep here >/dev/null && case $("$opsdeck" status --all) in *"$1"*) ;; *) return 1 ;; esac }
	cockpit "$opsdeck"
	shows "everything matches its reference"
	keys Z
	shows "PAUSED"
	echo wrong >"$tmp/box/motd"
	until_true has_state drift
	keys ,
	shows "no earlier view"
	shows "everything matches its reference"
	keys Z
	shows "+1 -1"

	step="a click selects a row, and another opens it"
	click() { keys -l "$(printf '\033[<0;%d;%dM\033[<0;%d;%dm' "$1" "$2" "$1" "$2")"; }
	is "$(terminal display-message -p '#{mouse_sgr_flag}')" 1
	click 100 4
	shows "files on here"
	click 100 4
	shows "━ here files"

	step="restoring a drift twice opens the same proposal"
	for _ in 1 2; do
		keys p
		shows "› P-1"
		keys q
		shows "━ here files"
	done

	step="a command of one's own"
	shows "ctrl-n note"
	keys C-n
	shows "note is done"
	for variable in HOST=here CHECK=files FINDING_STATE=drift; do has "$(cat "$tmp/noted")" "OPSDECK_$variable"; done
	enter '?/note'
	shows "sh -c 'env"
	keys q

	step="the editor"
	editor true
	keys r e
	shows "runbooks/files.md is unchanged"
	editor "echo 'Ask first.' >>\$file; false"
	keys e
	shows "Press Enter"
	keys Enter
	shows "The editor failed. Your text is kept"
	editor "cat $tmp/sshd/key >>\$file"
	keys e
	shows "looks like a secret"
	editor "sed -i '3,\$d' \$file"
	keys e
	shows "› P-2"
	shows "Ask first."
	is "$(find "$tmp" -maxdepth 1 -name 'opsdeck-edit.*')" ""
	is "$(git status --porcelain)" ""
	editor "echo better >\$file"
	keys q q e
	enter /motd
	keys e
	shows "› P-3"
	shows "better"

	step="an edit does not silently undo a commit"
	editor "echo mine >>\$file; echo editing; read -r _"
	enter :runbooks
	keys e
	shows editing
	echo theirs >>runbooks/files.md
	git commit -qam "another edit"
	accept >/dev/null
	keys Enter
	shows "has changed in the meantime"

	step="a sweep can be cancelled"
	exec 9>"$tmp/lock"
	flock 9
	"$opsdeck" sweep >"$tmp/swept" 2>&1 9>&- &
	cancels() { keys C-g && test -s "$tmp/swept"; }
	until_true cancels
	if wait $!; then fail "the sweep succeeded"; fi
	has "$(cat "$tmp/swept")" "an operator cancelled the sweep"
	flock -u 9
	until_true "$opsdeck" sweep >/dev/null 2>&1 # a key may still be on its way

	step="a shell here, and one behind a jump host"
	echo "echo logged in by \${SSH_CONNECTION##* }." >"$tmp/.profile"
	leave
	cockpit "ENV=$tmp/.profile $opsdeck"
	enter :box
	keys s
	shows "logged in by"
	enter "kill -9 \$\$"
	shows "back from here"
	enter ':host far'
	keys s
	shows "logged in by $port."
	enter exit
	shows "back from far"
	leave
	is "$(settings)" "$written"
}
