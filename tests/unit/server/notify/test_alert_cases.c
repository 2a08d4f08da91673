/*
 * When messages go out. Each row plays events on a small fleet that is swept every minute, and
 * lists every message. The hosts h01 to h12 are behind sw; w01 to w20 are behind nothing. The check
 * `updates` runs once an hour.
 */
#include "config.h"

#include <fnmatch.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "config/notify_rules.h"
#include "model/finding/cause.h"
#include "model/outage.h"
#include "server/notify/decide.h"

#define QUIET "quiet_hours: 22:00-07:30\n"

static struct row {
	const char *name;
	const char *events; /* "HH:MM HOSTS CHECKS WHAT;...", see apply; the last is "HH:MM end" */
	const char *messages; /* to both channels, unless one is named */
	const char *text;     /* a part of one of them */
	const char *rules;
} rows[] = {
	{"bad once is checked again after 2 min", "01:00 w01 updates crit;01:30 end",
		.messages = "01:02:30 crit: updates on w01\n"},
	{"an emergency is checked again after 20 s", "01:00 w01 quorum lost;01:10 end",
		.messages = "01:00:20 emergency: quorum on w01\n"},
	{"bad once, then ok", "01:00 w01 disk crit;01:01 w01 disk ok;02:00 end", .messages = ""},
	{"bad twice within 2 min", "01:00 w01 disk crit;01:02 w01 disk ok;02:00 end",
		.messages = ""},
	{"bad twice, 2 min apart", "01:00 w01 disk crit;03:00 end", "01:02:30 crit: disk on w01\n",
		.text = "disk on w01: crit for 2m: it is crit\n"},
	{"warn and crit in turn are bad twice",
		"01:00 w01 disk crit;01:01 w01 disk warn;01:02 w01 disk crit;01:03 w01 disk warn;"
		"01:04 w01 disk crit;01:30 end",
		.messages = "01:02:30 crit: disk on w01\n"},
	{"worse is reported again", "01:00 w01 disk warn;01:04 w01 disk crit;02:00 end",
		.messages = "01:02:30 warn: disk on w01\n"
			    "01:06:30 crit: disk on w01\n"},
	{"better makes no sound", "01:00 w01 disk crit;01:10 w01 disk warn;09:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:12:30 now warn: disk on w01 (silent)\n"},
	{"resolved needs two ok results",
		"01:00 w01 disk crit;01:10 w01 disk ok;01:11 w01 disk crit;02:00 end",
		.messages = "01:02:30 crit: disk on w01\n"},
	{"flapping, then ok for 30 min",
		"01:00 w01 disk crit;01:05 w01 disk ok;01:10 w01 disk crit;01:15 w01 disk ok;"
		"01:20 w01 disk crit;01:25 w01 disk ok;01:30 w01 disk crit;01:50 w01 disk ok;"
		"04:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:07:30 resolved: disk on w01 (silent)\n"
			    "01:12:30 crit: disk on w01\n"
			    "01:17:30 resolved: disk on w01 (silent)\n"
			    "01:22:30 crit: disk on w01\n"
			    "01:27:30 flapping: disk on w01 (silent)\n"
			    "02:20:30 resolved: disk on w01 (silent)\n"},
	{"flapping, then bad for 30 min or worse",
		"01:00 w0[12] disk warn;01:05 w* disk ok;01:10 w0[12] disk warn;01:15 w* disk ok;"
		"01:20 w0[12] disk warn;01:25 w* disk ok;01:30 w01 disk warn;01:30 w02 disk crit;"
		"04:00 end",
		.messages = "01:02:30 warn: disk on w01 and w02\n"
			    "01:07:30 resolved: disk on w01 and w02 (silent)\n"
			    "01:12:30 warn: disk on w01 and w02\n"
			    "01:17:30 resolved: disk on w01 and w02 (silent)\n"
			    "01:22:30 warn: disk on w01 and w02\n"
			    "01:27:30 flapping: disk on w01 and w02 (silent)\n"
			    "01:32:30 crit: disk on w02\n"
			    "02:00:30 warn: disk on w01\n"},
	{"flapping between warn and crit",
		"01:00 w01 disk crit;01:05 w01 disk warn;01:10 w01 disk crit;01:15 w01 disk warn;"
		"01:20 w01 disk crit;01:25 w01 disk warn;01:30 w01 disk crit;01:50 w01 disk warn;"
		"04:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:07:30 now warn: disk on w01 (silent)\n"
			    "01:12:30 crit: disk on w01\n"
			    "01:17:30 now warn: disk on w01 (silent)\n"
			    "01:22:30 crit: disk on w01\n"
			    "01:27:30 flapping: disk on w01 (silent)\n"
			    "02:20:30 now warn: disk on w01 (silent)\n"},
	{"a check that stays unknown is reported",
		"01:00 w0[12] load unknown;01:09 w02 load ok;01:30 w01 load ok;02:00 end",
		.messages = "01:12:30 unknown: load on w01\n"
			    "01:32:30 resolved: load on w01 (silent)\n"},
	{"losing sight of a problem is no improvement",
		"01:00 w0[12] load crit;01:10 w0[12] load unknown;01:15 w02 load crit;02:00 end",
		"01:02:30 crit: load on w01 and w02\n"
		"01:22:30 unknown: load on w01\n",
		.text = "unknown for 12m"},
	{"a rule can leave unknown to the briefing", "01:00 w01 load unknown;02:00 end", "",
		.rules = "rules: [{states: unknown, notify: briefing}]"},
	{"crit and no result in turn are bad twice",
		"01:00 w01 load crit;01:01 w01 load unknown;01:03 w01 load crit;01:04 w01 load "
		"unknown;01:05 end",
		.messages = "01:03:30 crit: load on w01\n"},

	{"a switch and the 12 hosts behind it",
		"01:00 [sh]* reachable unreachable;01:20 * reachable ok;02:00 end",
		.messages = "01:02:30 unreachable: sw and 12 hosts behind it\n"
			    "01:22:30 resolved: sw and 12 hosts behind it (silent)\n"},
	{"a switch fails in the middle of a sweep",
		"01:00 h0* reachable unreachable;01:01 [sh]* reachable unreachable;"
		"01:20 h0* reachable ok;01:21 * reachable ok;02:00 end",
		.messages = "01:02:30 unreachable: sw and 12 hosts behind it\n"
			    "01:22:30 resolved: sw and 12 hosts behind it (silent)\n"},
	{"a node that loses power makes one message",
		"01:00 w01 quorum warn;01:01 w02 reachable unreachable;01:02 w03 quorum crit;"
		"01:20 w* quorum ok;01:21 w02 reachable ok;02:00 end",
		.messages = "01:02:30 unreachable: w02; also quorum on w03 and w01\n"
			    "01:22:30 resolved: w02; also quorum on w01 and w03 (silent)\n"},
	{"a cluster's alarm leaves out a planned reboot and other brief problems",
		"01:00 w01 quorum warn;01:00 w02 reachable P-12;01:01 w02 reachable unreachable;"
		"01:02 w01 disk crit;01:03 w01 disk ok;01:05 w02 reachable ok;02:00 end",
		.messages = "01:02:30 warn: quorum on w01\n"},
	{"another node's recovery does not end an emergency",
		"01:00 w01 quorum warn;01:15 w02 quorum lost;01:20 w01 quorum ok;"
		"01:22 w02 quorum ok;01:23 w02 quorum lost;01:25 end",
		.messages = "01:02:30 warn: quorum on w01\n"
			    "01:15:20 emergency: quorum on w02\n"
			    "01:22:30 resolved: quorum on w01 (silent)\n"},
	{"12 hosts fall within 30 s",
		"01:00 w0* reachable unreachable;01:00:20 w1[012] reachable unreachable;"
		"01:00:20 w1* reachable sweep;02:00 end",
		"01:02:30 unreachable: w01 and 11 other hosts\n",
		.text = "w01, w02, w03, w04, w05, w06, w07, w08, w09, w10, w11, w12: unreachable"},
	{"another host falls 2 min later",
		"01:00 w0* reachable unreachable;01:02 w13 reachable unreachable;02:00 end",
		.messages = "01:02:30 unreachable: w01 and 8 other hosts\n"
			    "01:07:30 unreachable: w13\n"},
	{"a host that is down has no messages for its checks",
		"01:00 w01 [dlu]* crit;04:00 w01 reachable unreachable;06:00 w01 reachable ok;"
		"07:00 end",
		.messages = "01:02:30 crit: 3 findings on w01\n"
			    "04:02:30 unreachable: w01\n"
			    "06:02:30 resolved: w01 (silent)\n"},
	{"the bastion reaches nothing",
		"01:00 * reachable unreachable;01:20 [shw][w01]* reachable ok;02:00 end",
		.messages = "01:02:30 unknown: the bastion reaches nothing\n"
			    "01:22:30 resolved: the bastion reaches 32 hosts again (silent)\n"
			    "01:22:30 unreachable: w20\n"},
	{"the same drift on 20 hosts", "01:00 w* disk drift;02:00 end",
		"01:02:30 drift: disk on w01 and 19 other hosts\n",
		.text = "w19, w20: drift for 2m: it is drift\n"},

	{"crit is repeated after 4 h, then daily", "01:00 w0[12] updates crit;54:00 end",
		.messages = "01:02:30 crit: updates on w01 and w02\n"
			    "05:02:30 still crit: updates on w01 and w02\n"
			    "29:02:30 still crit: updates on w01 and w02\n"
			    "53:02:30 still crit: updates on w01 and w02\n"},
	{"warn is not repeated", "01:00 w01 disk warn;30:00 end",
		.messages = "01:02:30 warn: disk on w01\n"},
	{"no reminder from an old result", "01:00 w01 updates crit;05:01 w01 updates ok;05:30 end",
		.messages = "01:02:30 crit: updates on w01\n"
			    "05:05:00 resolved: updates on w01 (silent)\n"},
	{"resolved goes to the channels that got the alarm",
		"01:00 w01 disk crit;02:20 w01 disk ok;03:00 end",
		"01:02:30 crit: disk on w01 > mail\n"
		"02:22:30 resolved: disk on w01 (silent) > mail\n",
		"disk on w01: ok after 1h\n", "rules: [{hours: 01:00-02:00, channels: mail}]"},

	{"quiet hours leave warn to the briefing",
		"03:00 w01 disk warn;09:00 w01 disk ok;10:00 end", "", .rules = QUIET},
	{"quiet hours leave crit to the briefing", "03:00 w01 disk crit;12:00 end",
		"11:02:30 still crit: disk on w01\n", .rules = QUIET},
	{"a rule says now in quiet hours", "03:00 w01 disk crit;03:18 w01 disk ok;09:00 end",
		"03:02:30 crit: disk on w01\n"
		"03:20:30 resolved: disk on w01 (silent)\n",
		.rules = QUIET "rules: [{states: crit, notify: now}]"},
	{"an emergency is repeated until it is over",
		"03:00 w0[123] quorum lost;03:40 w* quorum ok;05:00 end",
		"03:00:20 emergency: quorum on w01 and 2 other hosts\n"
		"03:15:20 emergency: quorum on w01 and 2 other hosts\n"
		"03:30:20 emergency: quorum on w01 and 2 other hosts\n"
		"03:42:30 resolved: quorum on w01 and 2 other hosts (silent)\n",
		.rules = QUIET},
	{"an emergency is repeated until it is silenced",
		"03:00 w01 quorum lost;03:20 w01 quorum ack;05:00 end",
		.messages = "03:00:20 emergency: quorum on w01\n"
			    "03:15:20 emergency: quorum on w01\n"},
	{"crit becomes an emergency", "01:00 w01 quorum crit;01:10 w01 quorum lost;01:20 end",
		.messages = "01:02:30 crit: quorum on w01\n"
			    "01:10:20 emergency: quorum on w01\n"},

	{"a general rule does not silence an emergency", "01:00 w0[12] quorum lost;01:10 end",
		"01:00:20 emergency: quorum on w01\n",
		.rules = "rules: [{notify: never}, {checks: quorum, hosts: w02, notify: never}]"},
	{"rules by tag, check and text",
		"01:00 [hw]01 [dl]* crit;01:00 w02 disk warn;01:55 w03 disk unknown;02:00 end",
		"01:02:30 crit: disk on w01\n",
		.rules = "rules: [{tags: rack, notify: never}, {checks: load, notify: briefing},"
			 " {says: '*warn', notify: never}]"},
	{"what outlasts the hours of a rule is reported", "02:10 w01 load crit;05:00 end",
		"04:02:30 crit: load on w01\n",
		.rules = "rules: [{checks: load, hours: 02:00-04:00, notify: briefing}]"},
	{"a mistyped channel loses no alarm", "01:00 w01 disk crit;02:00 end",
		"01:02:30 crit: disk on w01\n", .rules = "rules: [{channels: phoen}]"},

	{"no reminder while silenced", "01:00 w01 disk crit;01:10 w01 disk ack;30:00 end",
		.messages = "01:02:30 crit: disk on w01\n"},
	{"a silenced switch covers its hosts",
		"01:00 [sh]* reachable unreachable;01:10 sw reachable ack;09:00 end",
		.messages = "01:02:30 unreachable: sw and 12 hosts behind it\n"},
	{"a silenced problem returns quietly",
		"01:00 w01 disk crit;01:10 w01 disk ack;02:00 w01 disk ok;02:10 w01 disk crit;"
		"09:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "02:02:30 resolved: disk on w01 (silent)\n"},
	{"reported again when the silence ends",
		"01:00 w01 disk warn;01:10 w01 disk ack;02:00 w01 disk ack;03:00 end",
		.messages = "01:02:30 warn: disk on w01\n"
			    "02:02:30 warn: disk on w01\n"},
	{"excepted is not resolved, and is reported again at its end",
		"01:00 w01 disk crit;01:10 w01 disk excepted;09:00 w01 disk crit;10:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "09:02:30 crit: disk on w01\n"},

	{"maintenance ends as it began",
		"01:00 w01 disk crit;02:00 w01 * maintenance;02:10 w01 disk ok;02:10 w01 load crit;"
		"03:00 w01 disk crit;03:00 w01 load ok;06:00 w01 * maintenance;07:00 end",
		.messages = "01:02:30 crit: disk on w01\n"},
	{"maintenance leaves a new problem",
		"02:00 w01 * maintenance;02:10 w01 disk crit;03:00 w01 * maintenance;04:00 end",
		.messages = "03:02:30 crit: disk on w01\n"},
	{"maintenance heals a problem",
		"01:00 w01 disk crit;02:00 w01 * maintenance;02:10 w01 disk ok;"
		"03:00 w01 * maintenance;04:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "03:02:30 resolved: disk on w01 (silent)\n"},

	{"updates that are held back are left to the briefing, until they are overdue",
		"01:00 w01 updates held;02:00 w01 updates warn;03:00 end",
		.messages = "02:02:30 warn: updates on w01\n"},

	{"an expected change that passes",
		"01:00 w01 disk P-12;01:01 w01 disk crit;01:09 w01 disk ok;02:00 end",
		.messages = ""},
	{"an expected change that is still bad at the end",
		"01:00 w01 disk P-12;01:01 w01 disk crit;01:08 w01 disk P-13;02:00 end",
		"01:10:30 crit: disk on w01\n", .text = "since P-12 (approved by max)"},
	{"a host that stays off after its reboot",
		"01:00 w01 reachable P-12;01:01 w01 reachable unreachable;02:00 end",
		"01:10:30 unreachable: w01\n", .text = "P-12"},
	{"the newest change is the cause",
		"01:00 w01 disk P-12;01:02 w01 disk P-13;01:03 w01 disk crit;02:00 end",
		"01:12:30 crit: disk on w01\n", .text = "since P-13"},
	{"a change explains neither other checks nor older problems",
		"01:00 w01 disk crit;01:01 w01 disk P-12;01:03 w01 load warn;02:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:05:30 warn: load on w01\n"},
	{"a change does not delay an emergency",
		"01:00 w01 quorum P-12;01:01 w01 quorum lost;01:10 end",
		"01:01:20 emergency: quorum on w01\n", .text = "since P-12"},

	{"a window that is extended again and again ends",
		"01:00 w01 disk P-12;01:01 w01 disk crit;01:02 w01 disk extend;02:00 end",
		.messages = "01:31:30 crit: disk on w01\n"},

	{"an emergency is reported although its host goes down",
		"03:00 w01 quorum lost;03:00:10 w01 reachable unreachable;04:00 end",
		"03:01:00 emergency: quorum on w01\n", .rules = QUIET},
	{"an emergency is not over when its check has no result",
		"03:00 w01 quorum lost;03:05 w01 quorum unknown;03:20 w01 quorum ok;04:00 end",
		.messages = "03:00:20 emergency: quorum on w01\n"
			    "03:15:20 emergency: quorum on w01\n"
			    "03:22:30 resolved: quorum on w01 (silent)\n"},
	{"an emergency is reported although its second check fails",
		"03:00 w01 quorum lost;03:00:10 w01 quorum unknown;03:10 w01 quorum ack;04:00 end",
		.messages = "03:00:20 emergency: quorum on w01\n"},
	{"maintenance does not hold back an emergency",
		"02:00 w01 * maintenance;03:00 w01 quorum lost;03:20 w01 quorum ok;04:00 end",
		.messages = "03:00:20 emergency: quorum on w01\n"
			    "03:15:20 emergency: quorum on w01\n"
			    "03:22:30 resolved: quorum on w01 (silent)\n"},
	{"maintenance covers the reboot of a vital host",
		"02:00 w01 * maintenance;03:00 w01 reachable unreachable;04:00 end", "",
		.rules = "rules: [{hosts: w01, notify: emergency}]"},
	{"the bastion reaches nothing but has an exception for one host",
		"00:10 w20 reachable excepted;01:00 [shw][w01]* reachable unreachable;02:00 end",
		.messages = "01:02:30 unknown: the bastion reaches nothing\n"},

	{"the first alarm names the items that the summary leaves out",
		"01:00 w01 disk crit;01:00 w01 disk /a/b;02:00 end", "01:02:30 crit: disk on w01\n",
		.text = "it is crit (crit: /a, /b)"},
	{"an item's own line of drift is not named beside it",
		"01:00 w01 disk crit;01:10 w01 disk /a;01:10 w01 disk +/a;02:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:12:30 crit: disk on w01\n",
		.text = "(new: /a)"},
	{"further items are reported promptly",
		"01:00 w01 disk crit;01:00 w01 disk /a;01:03 w01 disk /a/b;"
		"01:06 w01 disk /a/b/c/d;04:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:05:30 crit: disk on w01\n"
			    "01:08:30 crit: disk on w01\n",
		.text = "(new: /c, /d)"},
	{"an item recovers while another fails",
		"01:00 w01 disk crit;01:00 w01 disk /a/b;01:10 w01 disk /b;"
		"01:20 w01 disk ok;01:20 w01 disk /;04:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:12:30 partly resolved: disk on w01 (silent)\n"
			    "01:22:30 resolved: disk on w01 (silent)\n",
		.text = "(recovered: /a)"},
	{"items that fail briefly in turn raise nothing",
		"01:00 w01 disk crit;01:00 w01 disk /a;01:02 w01 disk /b;"
		"01:04 w01 disk /c;01:05 w01 disk ok;01:05 w01 disk /;"
		"04:00 end",
		.messages = ""},
	{"nor do they beside a lasting failure",
		"01:00 w01 disk crit;01:00 w01 disk /a;01:10 w01 disk /a/b;"
		"01:12 w01 disk /a/c;01:14 w01 disk /a;04:00 end",
		.messages = "01:02:30 crit: disk on w01\n"},
	{"items that keep failing in turn are an alarm",
		"01:00 w01 disk crit;01:00 w01 disk /a;01:02 w01 disk /b;"
		"01:04 w01 disk /c;01:06 w01 disk /d;01:08 w01 disk /e;"
		"01:10 w01 disk /f;01:12 w01 disk /g;04:00 end",
		.messages = "01:12:30 crit: disk on w01\n"},
	{"different items are not flapping",
		"01:00 w01 disk crit;01:00 w01 disk /a;01:05 w01 disk ok;"
		"01:05 w01 disk /;01:10 w01 disk crit;01:10 w01 disk /b;"
		"01:15 w01 disk ok;01:15 w01 disk /;01:20 w01 disk crit;"
		"01:20 w01 disk /c;01:25 w01 disk ok;01:25 w01 disk /;"
		"01:30 w01 disk crit;01:30 w01 disk /d;01:35 w01 disk ok;"
		"01:35 w01 disk /;04:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:07:30 resolved: disk on w01 (silent)\n"
			    "01:12:30 crit: disk on w01\n"
			    "01:17:30 resolved: disk on w01 (silent)\n"
			    "01:22:30 crit: disk on w01\n"
			    "01:27:30 resolved: disk on w01 (silent)\n"
			    "01:32:30 crit: disk on w01\n"
			    "01:37:30 resolved: disk on w01 (silent)\n"},
	{"a new item is reported although the finding flaps",
		"01:00 w01 disk crit;01:00 w01 disk /a;01:05 w01 disk ok;"
		"01:05 w01 disk /;01:10 w01 disk crit;01:10 w01 disk /a;"
		"01:15 w01 disk ok;01:15 w01 disk /;01:20 w01 disk crit;"
		"01:20 w01 disk /a;01:25 w01 disk ok;01:25 w01 disk /;"
		"01:30 w01 disk crit;01:30 w01 disk /b;04:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:07:30 resolved: disk on w01 (silent)\n"
			    "01:12:30 crit: disk on w01\n"
			    "01:17:30 resolved: disk on w01 (silent)\n"
			    "01:22:30 crit: disk on w01\n"
			    "01:27:30 flapping: disk on w01 (silent)\n"
			    "01:32:30 crit: disk on w01\n"},
	{"items on many hosts wait for each other",
		"01:00 w0[123] disk crit;01:00 w0[123] disk /a;01:01 w04 disk crit;"
		"01:01 w04 disk /a;01:03 w05 disk crit;01:03 w05 disk /a;"
		"04:00 end",
		.messages = "01:02:30 crit: disk on w01 and 2 other hosts\n"
			    "01:07:30 crit: disk on w04 and w05\n"},
	{"changing names cause no storm",
		"01:00 w01 disk crit;01:00 w01 disk /a;01:03 w01 disk /b;"
		"01:06 w01 disk /c;01:09 w01 disk /d;01:12 w01 disk /e;"
		"01:15 w01 disk /f;01:18 w01 disk /g;01:21 w01 disk /h;"
		"01:24 w01 disk /i;01:27 w01 disk /j;01:30 w01 disk /k;"
		"01:33 w01 disk /l;01:36 w01 disk /m;01:39 w01 disk /n;"
		"04:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:05:30 crit: disk on w01\n"
			    "01:08:30 crit: disk on w01\n"
			    "01:11:30 crit: disk on w01\n"
			    "01:14:30 crit: disk on w01\n"
			    "01:17:30 crit: disk on w01\n"
			    "01:20:30 crit: disk on w01\n"
			    "01:23:30 crit: disk on w01\n"
			    "01:26:30 crit: disk on w01\n"
			    "01:29:30 crit: disk on w01\n"
			    "01:35:30 crit: disk on w01\n"
			    "01:38:30 partly resolved: disk on w01 (silent)\n"
			    "02:05:30 crit: disk on w01\n"},
	{"a further drift is reported too",
		"01:00 w01 disk warn;01:00 w01 disk +eve;01:10 w01 disk +mallory;03:00 end",
		"01:02:30 warn: disk on w01\n"
		"01:12:30 warn: disk on w01\n",
		.text = "(new: +mallory)"},
	{"a milder state with a new drift is an alarm",
		"01:00 w01 disk crit;01:10 w01 disk warn;01:10 w01 disk +mallory;03:00 end",
		"01:02:30 crit: disk on w01\n"
		"01:12:30 warn: disk on w01\n",
		.text = "(new: +mallory)"},
	{"a flapping item causes no storm",
		"01:00 w01 disk crit;01:00 w01 disk /a;01:05 w01 disk /a/b;"
		"01:10 w01 disk /a;01:15 w01 disk /a/b;01:20 w01 disk /a;"
		"01:25 w01 disk /a/b;01:30 w01 disk /a;01:35 w01 disk /a/b;"
		"01:40 w01 disk /a;01:45 w01 disk /a/b;04:00 end",
		.messages = "01:02:30 crit: disk on w01\n"
			    "01:07:30 crit: disk on w01\n"
			    "01:12:30 partly resolved: disk on w01 (silent)\n"
			    "01:17:30 crit: disk on w01\n"
			    "01:22:30 partly resolved: disk on w01 (silent)\n"
			    "01:27:30 crit: disk on w01\n"
			    "01:32:30 partly resolved: disk on w01 (silent)\n"
			    "02:10:30 crit: disk on w01\n"},

	{"the clock goes back a day",
		"01:00 w01 quorum lost;01:05 w02 disk crit;01:06 w01 disk clock;01:30 end",
		.messages = "01:00:20 emergency: quorum on w01\n"
			    "01:08:30 crit: disk on w02\n"
			    "01:21:00 emergency: quorum on w01\n"},
};

#define HOSTS 33
#define CHECKS 5
#define REACHABLE 3
#define HOURLY 4

struct world {
	struct snapshot *snap;
	char truth[HOSTS * CHECKS][16]; /* what each check would find now */
	struct alert_input in;
	struct alert_list alerts;
	struct expected_change *expected;
	size_t expected_cap;
	int second;
	int64_t next_ms;
	bool news;
	struct buf messages, texts;
};

static struct snapshot *make_fleet(void)
{
	static const char *const checks[] = {"disk", "load", "quorum", "reachable", "updates"};
	struct snapshot *s = xcalloc(1, sizeof *s);

	for (int i = 0; i < CHECKS; i++)
		ARR_ADD(s->checks, s->check_count, s->check_cap)->name = xstrdup(checks[i]);
	s->checks[2].roles = CHECK_CLUSTER | CHECK_VOTER;
	for (int i = 0; i < HOSTS; i++) {
		struct snap_host *h = ARR_ADD(s->hosts, s->host_count, s->host_cap);

		*h = (struct snap_host){.checked = true,
			.first_finding = s->finding_count,
			.finding_count = CHECKS};
		h->name = !i	    ? xstrdup("sw")
			  : i <= 12 ? xasprintf("h%02d", i)
				    : xasprintf("w%02d", i - 12);
		if (h->name[0] == 'h') {
			h->behind = xstrdup("sw");
			strs_add(&h->tags, "rack");
		}
		for (int k = 0; k < CHECKS; k++)
			*ARR_ADD(s->findings, s->finding_count, s->finding_cap) = (struct finding){
				.host = xstrdup(h->name), .check = xstrdup(checks[k])};
	}
	return s;
}

static void sweep_one(struct world *w, size_t i)
{
	struct finding *f = &w->snap->findings[i];
	const char *truth = w->truth[i];
	enum finding_state state = FINDING_CRIT;

	if (i % CHECKS != REACHABLE && str_eq(w->truth[i - i % CHECKS + REACHABLE], "unreachable"))
		return;
	w->news = true;
	f->at_ms = w->in.now_ms;
	if (!truth[0])
		return;
	if (str_eq(truth, "held"))
		state = FINDING_WARN;
	else
		assert_true(str_eq(truth, "lost") || finding_state_parse(truth, &state));
	if (state != f->state)
		f->since_ms = f->at_ms;
	f->state = state;
	f->condition = state == FINDING_UNREACHABLE ? CONDITION_DOWN : CONDITION_NONE;
	free(f->summary);
	f->summary = str_eq(truth, "lost") ? xstrdup("NO QUORUM") : xasprintf("it is %s", truth);
	if (str_eq(truth, "held"))
		str_set(&f->summary, "held back since P-2 failed on w01: 1 security update");
}

/* "/a/b" makes the items /a and /b crit, and removes all others. */
static void set_items(struct finding *f, const char *names)
{
	while (f->item_count)
		free(f->items[--f->item_count].name);
	for (; names[0] && names[1]; names += 2)
		*ARR_ADD(f->items, f->item_count, f->item_cap) =
			(struct finding_item){.name = xstrndup(names, 2), .state = FINDING_CRIT};
}

static void set_drift(struct finding *f, const char *line)
{
	struct buf causes = {0};

	cause_add(&causes, FINDING_DRIFT, CAUSE_ITEM, line);
	free(f->causes);
	f->causes = buf_take(&causes);
}

/* `what` is a state, "lost" for a lost quorum, the items that are crit, "+" and a line
 * that has drifted, or one of the words here. */
static void apply(struct world *w, size_t i, const char *what)
{
	struct finding *f = &w->snap->findings[i];

	if (str_eq(what, "ack"))
		f->silenced = !f->silenced;
	else if (str_eq(what, "maintenance"))
		f->host_silenced = !f->host_silenced;
	else if (str_eq(what, "sweep"))
		sweep_one(w, i);
	else if (*what == '/')
		set_items(f, what);
	else if (*what == '+')
		set_drift(f, what);
	else if (str_eq(what, "extend"))
		w->expected->until_ms += 86400000;
	else if (str_eq(what, "clock"))
		w->in.now_ms -= 86400000;
	else if (str_starts(what, "P-"))
		*ARR_ADD(w->expected, w->in.expected_count, w->expected_cap) =
			(struct expected_change){xstrdup(f->host), xstrdup(f->check), xstrdup(what),
				xstrdup("max"), NULL, w->in.now_ms, w->in.now_ms + EXPECTED_MS};
	else
		snprintf(w->truth[i], sizeof w->truth[i], "%s", what);
	w->in.expected = w->expected;
}

static void decide(struct world *w)
{
	struct snapshot *s = w->snap;
	struct alert_output out;

	for (size_t i = 0; i < HOSTS; i++) {
		s->hosts[i].state = s->findings[i * CHECKS + REACHABLE].state;
		for (size_t k = 0; k < CHECKS && s->hosts[i].state == FINDING_OK; k++)
			s->hosts[i].state = s->findings[i * CHECKS + k].state;
	}
	snapshot_sum(s);
	outages_find(s);
	w->in.minute = w->second / 60;
	alerts_decide(&out, &w->alerts, &w->in);
	alert_list_mark_saved(&w->alerts);
	assert_true(out.next_ms > w->in.now_ms);
	w->next_ms = out.next_ms;
	w->news = false;
	for (size_t i = 0; i < out.message_count; i++) {
		const struct message *m = &out.messages[i];

		buf_addf(&w->messages, "%02d:%02d:%02d %s%s", w->second / 3600, w->second / 60 % 60,
			w->second % 60, m->title, m->silent ? " (silent)" : "");
		if (m->channels.n != 2)
			buf_addf(&w->messages, " > %s", m->channels.v[0]);
		buf_addc(&w->messages, '\n');
		buf_adds(&w->texts, m->text);
	}
	for (size_t i = 0; i < out.recheck_count; i++)
		sweep_one(w, (size_t)(out.rechecks[i] - s->findings));
	alert_output_finish(&out);
}

static void play_event(struct world *w, const char *event)
{
	char hosts[16] = "", checks[16] = "", what[16] = "";
	int hour, minute, second = 0;

	assert_true(sscanf(event, "%d:%d:%d", &hour, &minute, &second) >= 2);
	assert_true(sscanf(event, "%*s %15s %15s %15s", hosts, checks, what) >= 1);
	for (; w->second < (hour * 60 + minute) * 60 + second; w->second++, w->in.now_ms += 1000) {
		for (size_t i = 0; w->second % 60 == 0 && i < HOSTS * CHECKS; i++)
			if (i % CHECKS != HOURLY || w->second % 3600 == 0)
				sweep_one(w, i);
		while (w->news || w->in.now_ms >= w->next_ms)
			decide(w);
	}
	for (size_t i = 0; i < HOSTS * CHECKS; i++)
		if (!fnmatch(hosts, w->snap->findings[i].host, 0) &&
			!fnmatch(checks, w->snap->findings[i].check, 0))
			apply(w, i, what);
}

static void play(void **state)
{
	const struct row *row = *state;
	const char *yaml = row->rules ? row->rules : "";
	struct strs events = {0}, channels = {0};
	struct world w = {.snap = make_fleet()};
	struct notify_rules *rules;
	struct err e;

	if (notify_rules_read(&rules, yaml, strlen(yaml), NULL, NULL, &e))
		fail_msg("%s", e.msg);
	strs_split(&channels, "mail,phone", ',');
	strs_split(&events, row->events, ';');
	w.in = (struct alert_input){
		.snap = w.snap, .rules = rules, .channels = &channels, .now_ms = 1800000000000};
	for (size_t i = 0; i < events.n; i++)
		play_event(&w, events.v[i]);
	assert_string_equal(buf_str(&w.messages), row->messages);
	if (row->text && !strstr(buf_str(&w.texts), row->text))
		fail_msg("%s", buf_str(&w.texts));
	buf_finish(&w.messages);
	buf_finish(&w.texts);
	strs_finish(&events);
	strs_finish(&channels);
	expected_changes_free(w.expected, w.in.expected_count);
	alert_list_finish(&w.alerts);
	notify_rules_free(rules);
	snapshot_free(w.snap);
}

int main(void)
{
	struct CMUnitTest tests[sizeof rows / sizeof *rows];

	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		tests[i] = (struct CMUnitTest){
			.name = rows[i].name, .test_func = play, .initial_state = &rows[i]};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
