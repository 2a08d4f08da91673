#include "config.h"

#include "store/findings/blame.h"

#include "base/codec/json.h"
#include "base/mem.h"
#include "store/internal.h"

#define SOON_AFTER_MS 1800000 /* for how long after a change a new problem names that change */
/* What begins during a rollback, or this soon after it, is not blamed on an earlier change. */
#define AFTER_ROLLBACK_MS 120000

int blame_recent_change(struct store *s, const struct new_problem *p, struct err *e)
{
	CLEANUP_FREE char *owners = json_text(p->owners);

	return db_run(s->db,
		"UPDATE finding SET after_change=(SELECT n FROM proposal WHERE ?3 AND (state IN"
		" ('applying', 'applied', 'wave-done', 'verified', 'uncommitted', 'committed',"
		"  'failed', 'held') OR (state IN ('rolled-back', 'partial') AND moved_ms>?7))"
		" AND moved_ms>?1 AND NOT question"
		" AND instr(char(10) || hosts || char(10), char(10) || finding.host || char(10))"
		" AND finding.host NOT IN (SELECT value FROM json_each(outcome, '$.unaffected'))"
		" AND (?4 OR finding.host NOT IN"
		"  (SELECT value FROM json_each(outcome, '$.only_containers')))"
		" AND EXISTS (SELECT 1 FROM json_each(?6) owner WHERE NOT EXISTS"
		"  (SELECT 1 FROM json_each(outcome, '$.bystanders') bystander"
		"   WHERE instr(owner.value, bystander.value || '/')=1))"
		" AND NOT EXISTS (SELECT 1 FROM finding first WHERE first.id=?5 AND first.since_ms<"
		"  (SELECT min(started_ms) FROM step_run WHERE step_run.proposal=n))"
		" ORDER BY moved_ms DESC) WHERE id=?2",
		DB_ARGS(db_int(p->at_ms - SOON_AFTER_MS), db_int(p->row),
			db_int(p->blame != BLAME_NONE), db_int(p->blame == BLAME_ANY),
			db_int(p->first_row), db_text(owners),
			db_int(p->at_ms - AFTER_ROLLBACK_MS)),
		e);
}
