#!/usr/bin/env bats
# The review of the routine updates, in the cockpit and on the command line. apt is a stand-in.

load ../tools/case.sh
load ../tools/terminal.sh
load ../tools/updates.sh

setup()
{
	start_case
	export LC_ALL=C.UTF-8 TZ=UTC OPSDECK_STATE="$tmp/state"
	make_updates_estate
	# A package's new version is the length of its name, and "tied" cannot be left out.
	cat >>"$tmp/data/steps/package.sh" <<-END
		do_state() {
			case ,\$p_except, in *,tied,*) refuse exception-needed package=tied ;; esac
			for name in \$(sed -n 's/^Inst //p' \$host/apt | cut -d ' ' -f 1); do
				case ,\$p_except, in *,\$name,*) ;; *) echo "simulation \$name 1 \${#name}" ;; esac
			done
		}
		do_show() {
			old simulation | while read -r name from to; do printf '%s\n' "remove \$name \$from" "add \$name \$to"; done
			cat \$host/state
			echo undoable
		}
		do_apply() { old simulation | cut -d ' ' -f 1 >>$tmp/installed; }
	END
	touch "$tmp/installed"
}

clean_up() { terminal kill-server 2>/dev/null || true; }
offer() { publish a "$@" && publish b "$@" && sweep; }
installed() { sort -u "$tmp/installed" | xargs; }
review_in_cockpit() { run_cockpit 80x24 "wait-for operator;review-updates;wait-for read all of it;$1"; }
approval='type why;next-field;type 2 changes;confirm'

@test "an update is left out, the rest is followed to its commits, and the first is proposed again" {
	offer openssl vim
	review_in_cockpit "wait-for [x] openssl  1 → 7  security  a, b;down;leave-out;wait-for 1 update on 2 hosts;
		wait-for you have read all;approve;$approval;wait-for 2 of 2 committed"
	is "$(installed)" openssl
	has "$(cat "$tmp/screen")" "b  committed $(git log -1 --format=%h --abbrev=7 --grep 'Host: b')"
	has "$(git log -1 --format=%s --grep 'Host: b')" "but not vim"
	offer vim
	has "$("$opsdeck" proposal review updates </dev/null)" "[x] vim  1 -> 3"
}

@test "a choice outlasts the cockpit, and can be taken back" {
	offer openssl vim
	review_in_cockpit "down;leave-out;wait-for you have read all"
	sweep
	has "$("$opsdeck" proposal review updates </dev/null)" "[ ] vim"
	has "$("$opsdeck" get updates | grep vim)" "left out"
	has "$("$opsdeck" get updates | grep openssl)" "waiting"
	review_in_cockpit "wait-for [ ] vim;down;leave-out;wait-for 2 updates;wait-for you have read all;
		approve;$approval;wait-for 2 of 2 committed"
	is "$(installed)" "openssl vim"
}

@test "a choice covers the package's source, and outlasts a new offer" {
	offer_with_source() { offer "$@" && echo 'Package libssl install openssl' | tee -a "$tmp"/{a,b}/apt && sweep; }
	offer_with_source libssl openssl vim
	review_in_cockpit "down;leave-out;wait-for [ ] libssl, openssl;wait-for you have read all"
	offer_with_source libssl openssl vim xz
	review_in_cockpit "wait-for [ ] libssl, openssl;wait-for [x] xz;leave-out;wait-for you have read all;wait-for [x] openssl;wait-for [x] libssl"
}

@test "a review that a sweep has changed is not approved at the first key" {
	offer vim
	terminal new-session -d -x 80 -y 24
	cockpit "$opsdeck"
	shows operator
	keys M
	shows "you have read all"
	offer vim xz
	shows "[x] xz"
	shows "look at the rows again"
	keys A A
	shows 'Type "2 changes"'
	keys Escape
	shows "you have read all"
	leave
}

@test "the approval ends if the server is lost" {
	offer vim
	terminal new-session -d -x 80 -y 24
	cockpit "$opsdeck"
	shows operator
	keys M
	shows "you have read all"
	keys A
	shows 'Type "2 changes"'
	keys why Tab "2 changes"
	shows "approves them"
	server=$("$opsdeck" server info --json | sed -n 's/^ *"pid": \([0-9]*\),*$/\1/p')
	kill -STOP "$server"
	keys C-y
	shows "approving 1 of 2"
	kill -KILL "$server"
	shows "the approval was stopped"
	shows "esc back"
	leave
}

allow_reboots()
{
	printf '%s\n' 'do_state() { :; }' 'do_show() { :; }' 'do_apply() { :; }' >>"$tmp/data/steps/reboot.sh"
	mkdir runbooks && echo "# Updates" >runbooks/updates.md && git add -A && git commit -qm "a runbook"
}

@test "a reboot alone has a row, and reviews call it by its name" {
	allow_reboots
	publish a linux-image-amd64
	printf '%s\n' '0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.' 'Reboot 1700000000' >"$tmp/b/apt"
	sweep
	review_in_cockpit "wait-for [x] reboot;wait-for Reboots: a, b: if"
	review_in_cockpit "down;leave-out;wait-for [ ] reboot;wait-for 1 update on 1 host;up;open;wait-for then reboot if that is needed"
	has "$(cat "$tmp/screen")" "the reboot: it interrupts"
	lacks "$(cat "$tmp/screen")" if-needed
	lacks "$(cat "$tmp/screen")" " all: "
}

@test "a refusal names its host once" {
	echo 'do_state() { refuse no-apt; }' >>"$tmp/data/steps/package.sh"
	offer vim
	id=$(propose '{package: curl, do: upgrade, host: a, reason: r}')
	said=$("$opsdeck" proposal review updates "$id" </dev/null 2>&1 || true)
	has "$said" "P-1 a, P-2 b: this host has no apt"
	has "$said" "$id a: curl: this host has no apt"
}

@test "a kernel that is left out takes its reboot with it" {
	allow_reboots
	offer linux-image-amd64 vim
	review_in_cockpit "wait-for Reboots: a, b;leave-out;wait-for [ ] linux;wait-for you have read all"
	is "$(grep -o '.eboot[^ ]* [^ ]*' "$tmp/screen")" "Reboots: none"
}

@test "with all updates left out, nothing can be approved" {
	offer vim
	review_in_cockpit "leave-out;wait-for [ ] vim;approve;wait-for nothing is chosen;leave-out;wait-for 1 update on 2"
	is "$(proposal_state P-1)" proposed
}

@test "a package that apt cannot leave out stays, and the screen says why" {
	offer tied vim
	review_in_cockpit "leave-out;wait-for Not left out: a, b: ;wait-for you have read all;wait-for [x] tied"
	has "$(cat "$tmp/screen")" "apt cannot upgrade the other"
}

@test "a long review is approved only after all of it was shown" {
	offer vim
	seq -f 'fact edited files="/etc/file%g"' 20 >"$tmp/a/state"
	review_in_cockpit "approve;wait-for here is more;wait-for file20;approve;$approval;wait-for 2 of 2 committed"
}

@test "the approved updates are shown until they run, and can be cancelled" {
	echo "maintenance: [$(date -d '+3 hours' +%R)-$(date -d '+4 hours' +%R)]" >policy.yml
	git add -A && git commit -qm "a window"
	offer vim
	review_in_cockpit "schedule;$approval;wait-for scheduled for"
	run_cockpit 80x24 "wait-for operator;wait-for 2 queued"
	has "$(grep 'P-1  a: Upgrade' "$tmp/screen")" "$(grep -o '[0-9][0-9]:..' policy.yml | head -n 1)"
	run_cockpit 80x24 "wait-for operator;review-updates;wait-for a  queued;wait-for vim  1 → 3;unqueue;wait-for are cancelled"
	is "$(proposal_state P-1) $(proposal_state P-2) $(installed)" "outdated outdated "
}

@test "a viewer reads the last reviews, and changes nothing" {
	offer vim
	run_cockpit 80x24 "review-updates;wait-for Upgrade vim" --read-only
	"$opsdeck" proposal review updates </dev/null
	run_cockpit 80x24 "review-updates;wait-for [x] vim;leave-out;wait-for read-only;approve;wait-for approve: this cockpit;
		open;wait-for vim: 2 reviews;details;wait-for Security" --read-only
	is "$(proposal_state P-1) $(proposal_state P-2)" "proposed proposed"
}

@test "on a phone, a row takes two lines" {
	offer vim
	run_cockpit 45x24 "wait-for operator;review-updates;wait-for [x] vim  1 → 3;wait-for A applies"
	has "$(grep -A1 vim "$tmp/screen" | tail -n 1)" "security; a, b"
}

@test "hostile names and warnings stay text" {
	offer vim
	printf 'add \033[2Jevil 1\nfact edited files="\033]0;x\007"\nremove \033[31mred 1\nadd \033[31mred 2\n' >"$tmp/a/state"
	review_in_cockpit "wait-for [31mred;wait-for [2Jevil"
	lacks "$(cat "$tmp/screen")$("$opsdeck" proposal review updates </dev/null)" $'\033'
}

@test "the command line leaves an update out by its name" {
	offer openssl vim
	terminal new-session -d -x 80 -y 50
	enter "$opsdeck proposal review updates"
	shows "leave all"
	enter " -vim"
	shows "[ ] vim"
	enter a
	shows "own words"
	enter why
	shows "to apply it now"
	enter "2 changes"
	until_true is_shown "P-4 done"
	is "$(installed)" openssl
}
