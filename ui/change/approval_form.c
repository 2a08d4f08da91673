#include "config.h"

#include "ui/change/approval_form.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/mem.h"
#include "ui/app/keyboard.h"
#include "ui/keymap/key.h"

void approval_form_finish(struct approval_form *f)
{
	free(f->action);
	free(f->confirm);
	field_finish(&f->why);
	field_finish(&f->typed);
}

int approval_form_rows(const struct approval_form *f, struct rect page)
{
	return f->is_question ? 1 : page.h > 30 ? 8 : page.h > 16 ? 5 : 3;
}

static void draw_confirm(struct app *a, struct approval_form *f, struct canvas *c, struct rect row)
{
	enum role_id role = f->confirming ? AS_STRONG : AS_DIM;
	int x = row.x + 1, limit = row.x + row.w;
	char text[200], key[32];

	if (keyboard_is_discarding(a->keyboard)) {
		canvas_fit(c, x, row.y, limit, AS_WARN, KEYBOARD_DISCARDING);
	} else if (!str_empty(f->confirm)) {
		snprintf(text, sizeof text, "Type \"%s\" to %s: ", f->confirm, f->action);
		if (canvas_cells(c, text) + canvas_cells(c, f->confirm) + 6 > row.w)
			snprintf(text, sizeof text, "Type \"%s\":", f->confirm);
		x = canvas_fit(c, x, row.y, limit, role, text) + 1;
		field_draw(&f->typed, c,
			(struct rect){x, row.y, limit - x - 1 > 1 ? limit - x - 1 : 1, 1},
			f->confirming);
	} else {
		keymap_key(&a->keymap, DO_CONFIRM, key, sizeof key);
		snprintf(text, sizeof text, "%s%s?  %s: yes   esc: no",
			f->is_question ? "Do you want to " : "", f->action, key);
		text[0] = (char)toupper((unsigned char)text[0]);
		canvas_fit(c, x, row.y, limit, role, text);
		if (f->confirming)
			canvas_cursor(c, x, row.y);
	}
}

void approval_form_draw(
	struct app *a, struct approval_form *f, struct draw *d, struct rect at, const char *alarm)
{
	struct rect last = {at.x, at.y + at.h - 1, at.w, 1};
	char title[96] = "Why, in your own words:", key[32];

	d->c->cursor_x = -1;
	keymap_key(&a->keymap, DO_TAKE_REASON, key, sizeof key);
	if (f->taken)
		snprintf(title, sizeof title,
			"Why, in the proposer's words (the commit will say so):");
	else if (f->can_take)
		snprintf(title, sizeof title,
			"Why, in your own words (%s takes the proposer's):", key);
	if (!f->is_question) {
		canvas_fit(d->c, at.x + 1, at.y, at.x + at.w, f->confirming ? AS_DIM : AS_STRONG,
			title);
		field_draw(&f->why, d->c,
			(struct rect){at.x + 1, at.y + 1, at.w - 2, at.h > 4 ? at.h - 3 : 1},
			!f->confirming);
	}
	if (alarm)
		canvas_fit(d->c, last.x + 1, last.y, last.x + last.w, AS_CRIT, alarm);
	else
		draw_confirm(a, f, d->c, last);
}

const char *approval_form_obstacle(const struct approval_form *f)
{
	const char *why = field_text(&f->why);

	if (!f->is_question && strspn(why, " \n") == strlen(why))
		return "write a reason: it goes into the commit message";
	if (!f->confirming)
		return "check the reason, then press tab to go on";
	if (!str_empty(f->confirm) && strcmp(field_text(&f->typed), f->confirm) != 0)
		return isdigit((unsigned char)*f->confirm) && strstr(f->confirm, " change")
			       ? "type the words exactly as shown"
			       : "type the name exactly as shown";
	return nullptr;
}

void approval_form_key(struct app *a, void *state, int32_t k)
{
	struct approval_form *f = state;
	char confirm[32];

	if (!f->confirming) {
		field_key(&f->why, k);
		f->taken = f->taken && *field_text(&f->why);
		return;
	}
	if (k == KEYCODE_ENTER) {
		keymap_key(&a->keymap, DO_CONFIRM, confirm, sizeof confirm);
		app_info(a, "Enter does not approve; %s does", confirm);
	} else if (!str_empty(f->confirm)) {
		field_key(&f->typed, k);
	}
}

void approval_form_paste(struct app *a, void *state, const char *text, size_t n)
{
	struct approval_form *f = state;

	if (f->confirming)
		app_error(a, "type the confirmation; it cannot be pasted");
	else
		field_paste(&f->why, text, n);
}

void approval_form_next_field(const struct call *c)
{
	struct approval_form *f = c->state;

	f->confirming = !f->confirming || f->is_question;
}
