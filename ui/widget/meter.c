#include "config.h"

#include "ui/widget/meter.h"

#include <math.h>
#include <string.h>

#include "base/buf.h"
#include "base/safe.h"
#include "base/strs.h"

void meter_text(struct buf *out, double ratio)
{
	int halves = (int)lround(fmin(fmax(ratio, 0), 1) * 2 * METER_CELLS);

	for (int i = 0; i < METER_CELLS; i++, halves -= 2)
		buf_adds(out, halves > 1 ? "━" : halves == 1 ? "╸" : "·");
}

struct ink {
	const char *sign; /* NULL in the last entry, which is for all other characters */
	enum role_id role;
};

static void draw_inked(struct canvas *c, struct rect at, const struct ink *inks, const char *text)
{
	int limit = at.x + at.w;
	bool is_cut = canvas_cells(c, text) > at.w;

	for (size_t n = strlen(text), used; n && at.x < limit - is_cut; text += used, n -= used) {
		const struct ink *ink = inks;
		int32_t cp;

		used = safe_decode(text, n, &cp);
		while (ink->sign && !str_starts(text, ink->sign))
			ink++;
		at.x = canvas_textn(c, at.x, at.y, limit - is_cut, ink->role, text, used);
	}
	if (is_cut && at.w > 0)
		canvas_text(c, at.x, at.y, limit, AS_DIM, "…");
}

void meter_draw(
	struct canvas *c, struct rect at, enum role_id role, enum role_id filled, const char *text)
{
	draw_inked(c, at,
		(const struct ink[]){{"━", filled}, {"╸", filled}, {"·", AS_DIM}, {NULL, role}},
		text);
}

void strip_draw(struct canvas *c, struct rect at, bool dim, const char *text)
{
	draw_inked(c, at,
		(const struct ink[]){
			{"■", dim ? AS_DIM : AS_OK}, {"x", dim ? AS_DIM : AS_CRIT}, {NULL, AS_DIM}},
		text);
}
