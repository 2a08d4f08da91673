#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "judge/compare/compare.h"
#include "judge/jq/program.h"

/* The planner is called from jq, as a check calls it. The texts have ' in place of ". */
struct plan_case {
	const char *about, *input, *question, *answer;
};

static void use_double_quotes(char *text)
{
	for (; *text; text++)
		if (*text == '\'')
			*text = '"';
}

static void run_cases(const char *base, const char *function, const struct plan_case *c)
{
	const struct program_vars vars = compare_vars(&(struct compare_input){0});

	for (; c->about; c++) {
		CLEANUP_FREE char *text =
			xasprintf("%s | %s | %s | %s", base, c->input, function, c->question);
		CLEANUP_FREE char *wanted = xstrdup(c->answer), *got = NULL;
		CLEANUP(doc_freep) struct doc *result = NULL;
		struct program *p;
		struct err e = {0};

		use_double_quotes(text);
		use_double_quotes(wanted);
		p = program_new(compare_prelude, text);
		got = program_run(p, NULL, &vars, &result, &e) ? xstrdup(e.msg) : json_text(result);
		program_free(p);
		if (!str_eq(got, wanted))
			fail_msg("%s: got %s", c->about, got);
	}
}

/* db and its client come from one source. */
static const char packages[] =
	"{now: 2000000, wait_days: 10, host: 'a', available: ['ssl=1.0.2', 'db=2.0'], updates: ["
	"{what: 'ssl', from: '1.0.1', to: '1.0.2', security: true},"
	"{what: 'db', from: '1.0', to: '2.0'},"
	"{what: 'client', source: 'db', from: '1.0', to: '2.0'}]}";

#define WHY_NOT "[.updates[].why_not]"
#define FAILED(host, at)                                                                           \
	".failed.changes = [{id: 'P-1', host: '" host "', at: " at                                 \
	", versions: ['ssl=1.0.2', 'db=2.0']}]"

static void packages_are_left_out(void **state)
{
	static const struct plan_case cases[] = {
		{"classes", ".", "[.updates[].class]", "['security','minor','minor']"},
		{"a database's major version", ".updates[1].major_numbers = 1",
			"[.updates[].class, .offers[0].steps[0].except]",
			"['security','major','major',['db']]"},
		{"a skip covers the source", ".skip = 'client=2.0'", WHY_NOT,
			"[null,'skipped','skipped']"},
		{"also a package of it that was rebuilt",
			".skip = 'client=2.0' | .updates[1].from = '1.0+b1'",
			".offers[0].steps[0].except", "['client','db']"},
		{"a database's major version leaves its tools alone",
			".updates[1] += {major_numbers: 1, from: '1+270'}",
			".offers[0].steps[0].except", "['db']"},
		{"a skip names one version", ".skip = ['client=1.9']", WHY_NOT, "[null,null,null]"},
		{"a failure elsewhere", FAILED("b", "1900000"), "[.updates[].failure] | unique",
			"['P-1 failed on b']"},
		{"an old failure elsewhere", FAILED("b", "0"), WHY_NOT, "[null,null,null]"},
		{"an old failure here", FAILED("a", "0"), WHY_NOT " | unique",
			"['P-1 failed on a']"},
		{"a suspect is replaced", FAILED("a", "1900000") " | .available = ['db=2.0']",
			WHY_NOT, "[null,null,null]"},
		{"another host skips a suspect",
			FAILED("a", "0") " | .failed.skipped = [['db=2.0']]", WHY_NOT,
			"[null,'skipped','skipped']"},
		{0},
	};

	(void)state;
	run_cases(packages, "plan_packages", cases);
}

static void packages_are_offered(void **state)
{
	static const struct plan_case cases[] = {
		{"the title", ".", ".offers[0].title", "'Upgrade ssl, client and db'"},
		/* A change of the checksum would replace every waiting proposal. */
		{"the step", ".updates |= .[:1]", ".offers[0].steps",
			"[{'package':'all','do':'upgrade','offer':'64635695'}]"},
		{"a removal", ".removed = [{what: 'old', from: '1'}]",
			"[.offers[0].steps[0].do, .security.steps[0].do]",
			"['full-upgrade','upgrade']"},
		{"a reboot", ".updates[0].reboots = true", "[.offers[0], .security | .steps[1]]",
			"[{'reboot':'if-needed'},null]"},
		{"an attended reboot", ".updates[0].reboots = true | .attended = 'x'",
			".offers[0].steps | length", "1"},
		{"only a reboot", ".updates = [] | .reboot = 86400", ".offers[0].updates[0].to",
			"'after 1970-01-02'"},
		{"old lists", ".lists = {blocks: true}", "[.offers[].steps[0].do, .security]",
			"[null,'refresh',{}]"},
		{"a host that takes no steps", ".lists = {} | .why_not = 'no'",
			"[.offers[].steps, .security]", "[null,null,{}]"},
		{"a long list", ".updates = [range(300) | {what: tostring, from: '1', to: '1-1'}]",
			".offers[0].updates | [length, last.what]", "[101,'200 more packages']"},
		{"nonsense", "{updates: [1, null, []], removed: {a: 1}, failed: {changes: [2]}}",
			".offers | length", "1"},
		{0},
	};

	(void)state;
	run_cases(packages, "plan_packages", cases);
}

/* Two images of one publisher and version, each with a major, a minor and a patch version. */
static const char images[] =
	"{now: 864000, wait_days: 3, images: ['x/server', 'x/worker' | {repository: .,"
	"image: (. + ':1.2.3'), tag: '1.2.3', name: 'p', directory: '/p', in: ['.env'],"
	"answer: {version: '1.2.3', candidates: ["
	"['2.0.0', 'major', 'update'], ['1.3.0', 'minor', 'update'], ['1.2.4', 'patch', 'patch']"
	"| {tag: .[0], version: .[0], class: .[1], verb: .[2], digest: 'sha256:ab', seen: 0}]}}]}";

#define PROPOSED "[.offers[] | select(.steps) | .updates[].to]"

#define MANY                                                                                       \
	".images |= [.[0] + (range(10; 50) | 'x' + tostring + '/a' | {repository: ., image: (. + " \
	"':1.2.3')})]"
#define UNTAGGED                                                                                   \
	".images |= [.[0] + {repository: 'x/db', image: 'x/db@sha256:a', tag: 'latest', "          \
	"untagged: 1,"                                                                             \
	"pin: 'sha256:a', answer: {database: 1, candidates: [{tag: 'latest', digest: 'sha256:b',"  \
	"class: 'major', same_series: 1}]}}]"
#define POSTGRES                                                                                   \
	".images[0] += {repository: 'db', image: 'db:15', tag: '15', loads: 17, beyond: 'no',"     \
	"answer: {database: 1, version: '15', candidates: ['18', '17', '16' | {tag: .,"            \
	"version: ., class: 'major', verb: 'update', digest: 'sha256:b', seen: 0}]}}"

static void images_are_offered(void **state)
{
	static const struct plan_case cases[] = {
		{"majors are apart", ".", "[.offers[].name]", "['/p','/p major']"},
		{"the step", ".images |= .[:1]", ".offers[0].steps",
			"[{'compose':'/p','do':'update','from':['x/server:1.2.3'],"
			"'to':['x/server:1.3.0@sha256:ab'],'in':['.env']}]"},
		{"a skip holds the family back", ".skip = ['x/worker:1.3.0']", PROPOSED,
			"['1.2.4','1.2.4','2.0.0','2.0.0']"},
		{"another publisher", ".images[1].repository = 'y/w' | .series = ['y/w:1.2']",
			PROPOSED, "['1.3.0','1.2.4','2.0.0']"},
		{"the image of a database", ".images[].answer.database = 1", PROPOSED,
			"['1.3.0','1.3.0']"},
		{"the host can load a dump", POSTGRES, "[.offers[] | [.name, .steps[0].timeout]]",
			"[['/p',null],['/p database','1h'],['/p major',null]]"},
		{"a dump leaves out versions", POSTGRES, "[.updates[:2][] | [.to, .why_not]]",
			"[['17',null],['18','no']]"},
		{"no auto rule loads a dump", POSTGRES, ".automatic[].steps[0].from",
			"['x/worker:1.2.3']"},
		{"a tag that names no version",
			POSTGRES "| .images[0].answer.candidates[].tag = '15'", "[.offers[].name]",
			"['/p','/p major']"},
		{"a new image waits", ".images[0].answer.candidates[].seen = 863000",
			"[" PROPOSED ", .ripe[0]]", "[[],1122200]"},
		{"an obstacle", ".images[].obstacle = 'no'", "[.updates[].held] | unique",
			"[true]"},
		{"a file that cannot be edited", ".images[].fixed = 'no'", PROPOSED, "[]"},
		{"patches behind a minor version", ".",
			".automatic['patch:/p'] | [.steps[0].do, .series]",
			"['patch',['x/server:1.2.','x/worker:1.2.']]"},
		{"a partial backup", ".images[].partial = 1",
			"[.offers[0].steps[0].backup, .automatic[].steps]", "['partial',null]"},
		{"two projects in one directory",
			".images[].shares_directory = 1 | .images[1].name = 'q'",
			"[.offers[].steps[0].project, (.offers | unique_by(.name) | length), "
			".automatic]",
			"['p','p','q','q',4,{}]"},
		{"a large project", MANY, "[.offers[], .automatic[] | .steps[0].from | length]",
			"[16,16,8,16,16,8,16]"},
		{"relatives stay in one batch", MANY "| .images[0, 39].variable = 'V'",
			"[.offers[0].steps[0].from | length, .[0], last]",
			"[16,'x10/a:1.2.3','x49/a:1.2.3']"},
		{"a digest without a tag", UNTAGGED,
			".offers[0] | [.steps[0].to, .steps[0].in, (.reason | test('has no tag'))]",
			"[['x/db@sha256:b'],['.env'],true]"},
		{"it leaves the series of a database",
			UNTAGGED "| del(.images[0].answer.candidates[0].same_series)", PROPOSED,
			"[]"},
		{"it is not that of latest", UNTAGGED "| .images[0].answer = {unordered: 1}",
			".uncompared[0].text[:13]", "'it has no tag'"},
		{"nonsense", "{images: [1, {answer: {candidates: [null]}}], series: [2]}",
			".offers | length", "1"},
		{0},
	};

	(void)state;
	run_cases(images, "plan_images", cases);
}

#define WORKER ".images[1]"
#define SHARED ".images[].variable = 'V' | " WORKER ".repository = 'y/other'"
/* Both images follow a tag, and have a new digest behind it. */
#define FOLLOWING(tag, version)                                                                    \
	".images[] |= (.repository |= sub('/'; '/app-') | .tag = '" tag "'"                        \
	"| .image = .repository + ':' + .tag | .answer = {version: '" version "', candidates: ["   \
	"{tag, version: '" version "', class: 'digest', digest: 'sha256:new', seen: 0}]})"

static void images_move_together(void **state)
{
	static const struct plan_case cases[] = {
		{"no answer", "del(" WORKER ".answer)", PROPOSED, "[]"},
		{"an error", WORKER ".answer = {error: 'no'}", ".updates[0].why_not",
			"'it moves together with worker, about which the registry has not "
			"answered; to go ahead, change the tag yourself'"},
		{"a short tag", FOLLOWING("v3", "3"), PROPOSED, "['v3@new','v3@new']"},
		{"a short tag without an answer", FOLLOWING("v3", "3") "| del(" WORKER ".answer)",
			PROPOSED, "[]"},
		{"a word without an answer",
			FOLLOWING("release", "2.1.0") "| " WORKER
						      " |= (.tag += '-cuda' | .answer = null)",
			PROPOSED, "[]"},
		{"a digest that waits",
			FOLLOWING("v3", "3") "| " WORKER ".answer.candidates[0].seen = 863000",
			PROPOSED, "[]"},
		{"one new digest", FOLLOWING("v3", "3") "| " WORKER ".answer.candidates = []",
			PROPOSED, "['v3@new']"},
		{"another application",
			FOLLOWING("v3", "3") "| " WORKER
					     " |= (.repository = 'x/b' | .answer = null)",
			PROPOSED, "['v3@new']"},
		{"a variable", SHARED, PROPOSED, "['1.3.0','1.3.0','2.0.0','2.0.0']"},
		{"a variable and no answer", SHARED "| del(" WORKER ".answer)", PROPOSED, "[]"},
		{"a variable and a local build",
			SHARED "| " WORKER " |= (.answer = null | .unasked = 'built')", PROPOSED,
			"[]"},
		{"a variable needs the same tag",
			SHARED "| " WORKER ".answer.candidates[:2][].tag |= 'v' + .",
			"[" PROPOSED ", (.updates[1].why_not | .[:23])]",
			"[['1.2.4','1.2.4'],'it shares V with other,']"},
		{"another variable", SHARED "| " WORKER " |= (.variable = 'W' | .answer = null)",
			PROPOSED, "['1.3.0','2.0.0']"},
		{"a variable in another file",
			SHARED "| " WORKER " |= (.variable_in = '/p/b/.env' | .answer = null)",
			PROPOSED, "['1.3.0','2.0.0']"},
		{"a relative of a relative",
			".images += [" WORKER " | .repository = 'y/c' | .answer = null]"
			"| .images[1:][].variable = 'V'",
			PROPOSED, "[]"},
		{0},
	};

	(void)state;
	run_cases(images, "plan_images", cases);
}

#define ALONE ".images |= .[:1] | .images[0].answer.candidates"
/* The tag has had a new digest on each of these days. Today is day 10. */
#define MOVED_ON(days)                                                                             \
	FOLLOWING("v3", "3")                                                                       \
	"|" ALONE " |= [.[0] + (" days " | {seen: (. * 86400), digest: 'sha256:\\(.)'})]"          \
	"| .images[0].answer.candidates[1:][].replaced = 1"

static void risky_images_are_not_proposed(void **state)
{
	static const struct plan_case cases[] = {
		{"one major version at a time",
			ALONE " |= [.[0] + {tag: '3.0.0', version: '3.0.0'}, .[0]]",
			"[" PROPOSED ", .updates[1].why_not[:33]]",
			"[['2.0.0'],'it leaves out the major version 2']"},
		{"years are no major versions",
			ALONE " |= [.[0] + {tag: '2026.1'}] | .images[0].tag = '2024.1'", PROPOSED,
			"['2026.1']"},
		{"nor are months",
			ALONE " |= [.[0] + {tag: 'RELEASE.2026-11-17T01-15-00Z'}]"
			      "| .images[0].tag = 'RELEASE.2026-03-04T10-20-30Z'",
			PROPOSED, "['RELEASE.2026-11-17T01-15-00Z']"},
		{"words before the version",
			ALONE " |= [.[0] + {tag: 'i2p-v7.0'}] | .images[0].tag = 'i2p-v5.1'",
			".updates[0].why_not[:33]", "'it leaves out the major version 6'"},
		{"a tag that has moved on by two",
			FOLLOWING("latest", "29.0") "|" ALONE
						    "[0] += {version: '31.0', class: 'major'}",
			".offers[0].reason | contains('leaves out the major version 30')", "true"},
		{"a tag of another form", ALONE "[].unlike = 1",
			"[" PROPOSED ", .automatic[].steps, (.updates | length)]", "[[],null,2]"},
		{"a tag that moves every day", MOVED_ON("10, 9, 8, 7, 6, 4"), PROPOSED, "['v3@7']"},
		{"a digest that was replaced at once", MOVED_ON("8, 7"), "[.updates[].to]",
			"['v3@8']"},
		{"a tag that has moved once", MOVED_ON("9, 1"), PROPOSED, "[]"},
		{"a tag that has just begun to move", MOVED_ON("9, 7, 6"), PROPOSED, "[]"},
		{"no project", ".images[] |= del(.directory) + {engine: 'podman'}",
			"[.offers, .automatic, (.updates | map(.why_not != null) | unique)]",
			"[[],{},[true]]"},
		{0},
	};

	(void)state;
	run_cases(images, "plan_images", cases);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(packages_are_left_out),
		cmocka_unit_test(packages_are_offered),
		cmocka_unit_test(images_are_offered),
		cmocka_unit_test(images_move_together),
		cmocka_unit_test(risky_images_are_not_proposed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
