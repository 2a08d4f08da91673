#!/usr/bin/env bats
# An agent proposes 500 times under 500 names. The operator's first screen still shows what matters.

load ../tools/case.sh
load ../tools/drifted.sh

setup()
{
	start_case
	make_drifted_estate
}

@test "500 proposals of an agent do not crowd out the operator's" {
	has "$(propose '{restore: files, host: b, title: mine}')" P-1
	has "$(propose '{title: put it out, reason: r, steps: [{command: [/usr/bin/true], host: b}],
  verify: [{check: broken, host: b}]}' --agent luna)" P-2

	step="the limits follow the login"
	# Every other proposal is for the drift on a. The rest claim a finding that is ok.
	# shellcheck disable=SC2016 # Perl expands it
	perl -MIO::Socket::UNIX -e '
		my $s = IO::Socket::UNIX->new($ARGV[0]) or die "connect: $!";
		sub ask { print $s qq({"id":1,"request":"$_[0]","args":{$_[1]}}\n); scalar readline $s }
		for my $n (1 .. 500) {
			my $check = $n % 2 ? "files" : "reachable";
			print ask("propose", qq("agent":"name$n","proposal":"{title: URGENT $n, reason: r,) .
				qq( steps: [{note: n$n, text: t}], verify: [{check: $check, host: a}]}"));
		}' "$state/sock" >"$tmp/answers"
	is "$(wc -l <"$tmp/answers")" 500
	has "$(sed -n 22p "$tmp/answers")" "10 proposals by $(id -un) that concern no finding"
	has "$(tail -n 1 "$tmp/answers")" "within an hour"
	is "$("$opsdeck" proposal list | grep -c URGENT)" 11
	has "$("$opsdeck" proposal list --all --json)" '"replaced by P-5"'

	step="the first screen"
	cockpit 'wait-for the disk is on fire;wait-for 13 waiting'
	is "$(printf '%s\n' "$said" | grep -oE '│   (P-[0-9]+|\+11 )' | sed 's/^│ *//' | paste -sd' ')" "P-1 P-2 +11 "
	has "$said" "files"
	lacks "$said" URGENT

	step="the row opens, and a filter looks into it"
	cockpit 'pane-6;down;down;open;wait-for URGENT 20'
	lacks "$said" mine
	cockpit 'pane-6;filter;type URGENT 2$;key enter;wait-for P-4'

	step="the operator can still propose"
	is "$(proposal_state "$(propose '{restore: files, host: a}')")" proposed
}
