#include "config.h"

#include "judge/worker/packet.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/safe.h"
#include "base/strs.h"

#define LENGTH_BYTES sizeof(uint32_t)
#define HEADER_BYTES (LENGTH_BYTES + 1)
#define NONE UINT32_MAX
#define STRS_MAX 200000

/* ---- writing ---- */

static void put_length(struct packet_out *w, uint32_t n)
{
	buf_add(w->out, &n, sizeof n);
}

struct packet_out packet_start(struct buf *out, enum packet_type type)
{
	struct packet_out w = {out, out->len};

	put_length(&w, 0);
	buf_addc(out, (char)type);
	return w;
}

void packet_put_int(struct packet_out *w, int64_t v)
{
	buf_add(w->out, &v, sizeof v);
}

void packet_put_real(struct packet_out *w, double v)
{
	buf_add(w->out, &v, sizeof v);
}

void packet_put(struct packet_out *w, const void *p, size_t n)
{
	if (!p) {
		put_length(w, NONE);
		return;
	}
	if (n > PACKET_FRAME_MAX) {
		w->out->overflow = true;
		return;
	}
	put_length(w, (uint32_t)n);
	buf_add(w->out, p, n);
	buf_addc(w->out, '\0');
}

void packet_put_str(struct packet_out *w, const char *s)
{
	packet_put(w, s, s ? strlen(s) : 0);
}

void packet_put_strs(struct packet_out *w, const struct strs *s)
{
	packet_put_int(w, (int64_t)s->n);
	for (size_t i = 0; i < s->n; i++)
		packet_put_str(w, s->v[i]);
}

int packet_end(struct packet_out *w, struct err *e)
{
	size_t len = w->out->len - w->start - LENGTH_BYTES;
	uint32_t n = (uint32_t)len;

	if (w->out->overflow || len > PACKET_FRAME_MAX - LENGTH_BYTES) {
		w->out->overflow = false;
		w->out->len = w->start;
		return err_set(e, ERR_LIMIT,
			"a message to or from a worker process has more than %zu bytes",
			PACKET_FRAME_MAX);
	}
	memcpy(w->out->data + w->start, &n, sizeof n);
	return 0;
}

/* ---- reading ---- */

int packet_frame(const char *p, size_t n, size_t *len, struct err *e)
{
	uint32_t rest;

	*len = 0;
	if (n < HEADER_BYTES)
		return 0;
	memcpy(&rest, p, sizeof rest);
	if (!rest || rest > PACKET_FRAME_MAX - LENGTH_BYTES)
		return err_set(e, ERR_LIMIT, "internal error: invalid worker frame size: %zu bytes",
			(size_t)rest);
	if (n >= LENGTH_BYTES + rest)
		*len = LENGTH_BYTES + rest;
	return 0;
}

int packet_read(struct packet_in *out, const char *p, size_t len, struct err *e)
{
	*out = (struct packet_in){.at = p + HEADER_BYTES, .end = p + len};
	if (len < HEADER_BYTES || (unsigned char)p[LENGTH_BYTES] >= PACKET_TYPE_COUNT)
		return err_set(e, ERR_INPUT, "internal error: unknown worker frame type");
	out->type = (enum packet_type)p[LENGTH_BYTES];
	return 0;
}

static bool take_bytes(struct packet_in *in, void *out, size_t n)
{
	memset(out, 0, n);
	if (in->bad || (size_t)(in->end - in->at) < n) {
		in->bad = true;
		return false;
	}
	memcpy(out, in->at, n);
	in->at += n;
	return true;
}

int64_t packet_get_int(struct packet_in *in)
{
	int64_t v;

	take_bytes(in, &v, sizeof v);
	return v;
}

bool packet_get_bool(struct packet_in *in)
{
	return packet_get_int(in) != 0;
}

double packet_get_real(struct packet_in *in)
{
	double v;

	take_bytes(in, &v, sizeof v);
	return v;
}

int packet_get_enum(struct packet_in *in, int count)
{
	int64_t v = packet_get_int(in);

	if (v >= 0 && v < count)
		return (int)v;
	in->bad = true;
	return 0;
}

size_t packet_get_count(struct packet_in *in, size_t max)
{
	int64_t n = packet_get_int(in);

	if (n >= 0 && (uint64_t)n <= max && n <= in->end - in->at)
		return (size_t)n;
	in->bad = true;
	return 0;
}

const char *packet_get(struct packet_in *in, size_t *n)
{
	const char *p;
	uint32_t len;

	*n = 0;
	if (!take_bytes(in, &len, sizeof len) || len == NONE)
		return NULL;
	p = in->at;
	if ((size_t)(in->end - p) <= len || p[len]) {
		in->bad = true;
		return NULL;
	}
	in->at += (size_t)len + 1;
	*n = len;
	return p;
}

const char *packet_get_str(struct packet_in *in)
{
	size_t n;

	return packet_get(in, &n);
}

const char *packet_get_text(struct packet_in *in)
{
	const char *s = packet_get_str(in);

	return s ? s : "";
}

void packet_get_strs(struct packet_in *in, struct strs *out)
{
	size_t n = packet_get_count(in, STRS_MAX);

	for (size_t i = 0; i < n && !in->bad; i++)
		strs_add(out, packet_get_text(in));
}

int packet_done(const struct packet_in *in, struct err *e)
{
	if (in->bad || in->at != in->end)
		return err_set(e, ERR_INPUT, "internal error: malformed worker frame");
	return 0;
}

#define ROWS_MAX 20000

/* ---- samples and files ---- */

static void put_sample(struct packet_out *w, const struct sample *s)
{
	packet_put_str(w, s->check);
	packet_put_str(w, s->command);
	packet_put_str(w, s->item);
	packet_put_int(w, s->status);
	packet_put_int(w, s->exit_status);
	packet_put_int(w, s->truncated);
	packet_put_int(w, s->at_ms);
	packet_put_int(w, s->duration_ms);
	packet_put_str(w, s->note);
	packet_put(w, s->out ? s->out : "", s->out ? s->out_len : 0);
	packet_put(w, s->err ? s->err : "", s->err ? s->err_len : 0);
}

/* Encode the samples that belong to `check`, or all samples if `check` is NULL. */
static void put_samples(struct packet_out *w, const struct sample *s, size_t n, const char *check)
{
	size_t count = 0;

	for (size_t i = 0; i < n; i++)
		count += !check || str_eq(s[i].check, check);
	packet_put_int(w, (int64_t)count);
	for (size_t i = 0; i < n; i++)
		if (!check || str_eq(s[i].check, check))
			put_sample(w, &s[i]);
}

/* Decode a sample. The sample's strings point into the received frame. */
static struct sample get_sample(struct packet_in *in)
{
	struct sample s = {0};

	s.check = (char *)packet_get_text(in);
	s.command = (char *)packet_get_text(in);
	s.item = (char *)packet_get_str(in);
	s.status = (enum sample_status)packet_get_enum(in, SAMPLE_STATUS_COUNT);
	s.exit_status = (int)packet_get_int(in);
	s.truncated = packet_get_bool(in);
	s.at_ms = packet_get_int(in);
	s.duration_ms = packet_get_int(in);
	s.note = (char *)packet_get_str(in);
	s.out = (char *)packet_get(in, &s.out_len);
	s.err = (char *)packet_get(in, &s.err_len);
	in->bad |= !s.out || !s.err;
	return s;
}

/* Decode samples. The caller frees the array; the strings point into the received frame. */
static struct sample *get_samples(struct packet_in *in, size_t *n)
{
	size_t count = packet_get_count(in, ROWS_MAX);
	struct sample *list = xcalloc(count + 1, sizeof *list);

	*n = 0;
	while (*n < count && !in->bad)
		list[(*n)++] = get_sample(in);
	if (in->bad)
		*n = 0;
	return list;
}

static void copy_sample_strings(struct sample *s, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		s[i].check = xstrdup(s[i].check);
		s[i].command = xstrdup(s[i].command);
		s[i].item = xstrdup(s[i].item);
		s[i].note = xstrdup(s[i].note);
		s[i].out = xmemdup(s[i].out, s[i].out_len);
		s[i].err = xmemdup(s[i].err, s[i].err_len);
	}
}

static void put_files(struct packet_out *w, const struct reference_file *f, size_t n)
{
	packet_put_int(w, (int64_t)n);
	for (size_t i = 0; i < n; i++) {
		packet_put_str(w, f[i].path);
		packet_put(w, f[i].data ? f[i].data : "", f[i].data ? f[i].len : 0);
	}
}

/* Decode reference files. The caller frees the array; the strings point into the received frame. */
static struct reference_file *get_files(struct packet_in *in, size_t *n)
{
	size_t count = packet_get_count(in, ROWS_MAX);
	struct reference_file *list = xcalloc(count + 1, sizeof *list);

	*n = 0;
	for (size_t i = 0; i < count && !in->bad; i++) {
		struct reference_file *f = &list[(*n)++];

		f->path = (char *)packet_get_str(in);
		f->data = (char *)packet_get(in, &f->len);
		in->bad |= !f->path || !f->data;
	}
	if (in->bad)
		*n = 0;
	return list;
}

static void copy_file_strings(struct reference_file *f, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		f[i].path = xstrdup(f[i].path);
		f[i].data = xmemdup(f[i].data, f[i].len);
	}
}

/* ---- request ---- */

int packet_put_request(struct buf *out, int64_t id, const struct judge_request *r, struct err *e)
{
	struct packet_out w = packet_start(out, PACKET_JUDGE);

	packet_put_int(&w, id);
	packet_put_str(&w, r->host);
	packet_put_str(&w, r->check);
	packet_put_int(&w, r->now_ms);
	packet_put_int(&w, r->adopt);
	packet_put_int(&w, r->explain);
	packet_put_str(&w, r->release);
	packet_put_str(&w, r->params);
	packet_put_str(&w, r->previous);
	put_samples(&w, r->samples, r->sample_count, r->check);
	put_files(&w, r->refs, r->ref_count);
	return packet_end(&w, e);
}

int packet_get_request(struct packet_request *out, struct packet_in *in, struct err *e)
{
	struct judge_request *r = &out->r;

	*out = (struct packet_request){.id = packet_get_int(in)};
	r->host = packet_get_text(in);
	r->check = packet_get_text(in);
	r->now_ms = packet_get_int(in);
	r->adopt = packet_get_bool(in);
	r->explain = packet_get_bool(in);
	r->release = packet_get_str(in);
	r->params = packet_get_str(in);
	r->previous = packet_get_str(in);
	r->samples = out->samples = get_samples(in, &r->sample_count);
	r->refs = out->refs = get_files(in, &r->ref_count);
	if (!packet_done(in, e))
		return 0;
	packet_request_finish(out);
	return -1;
}

void packet_request_finish(struct packet_request *r)
{
	free(r->samples);
	free(r->refs);
	*r = (struct packet_request){0};
}

/* ---- answer ---- */

static void put_finding(struct packet_out *w, const struct finding *f)
{
	packet_put_str(w, f->host);
	packet_put_str(w, f->check);
	packet_put_int(w, f->state);
	packet_put_int(w, f->condition);
	packet_put_str(w, f->summary);
	packet_put_str(w, f->fingerprint);
	packet_put_str(w, f->causes);
	packet_put_str(w, f->values);
	packet_put_str(w, f->facts);
	packet_put_str(w, f->diff);
	packet_put_int(w, f->added);
	packet_put_int(w, f->removed);
	packet_put_int(w, f->at_ms);
	packet_put_int(w, f->valid_until_ms);
	packet_put_int(w, (int64_t)f->item_count);
	for (size_t i = 0; i < f->item_count; i++) {
		packet_put_str(w, f->items[i].name);
		packet_put_int(w, f->items[i].state);
		packet_put_str(w, f->items[i].text);
		packet_put_str(w, f->items[i].values);
	}
	packet_put_int(w, (int64_t)f->metric_count);
	for (size_t i = 0; i < f->metric_count; i++) {
		packet_put_str(w, f->metrics[i].name);
		packet_put_str(w, f->metrics[i].unit);
		packet_put_real(w, f->metrics[i].value);
		packet_put_real(w, f->metrics[i].full);
	}
}

int packet_put_answer(struct buf *out, int64_t id, const struct judge_answer *a, struct err *e)
{
	struct packet_out w = packet_start(out, PACKET_JUDGED);

	packet_put_int(&w, id);
	put_finding(&w, &a->finding);
	put_samples(&w, a->samples, a->sample_count, NULL);
	put_files(&w, a->adopted, a->adopted_count);
	packet_put_strs(&w, &a->drop);
	packet_put_str(&w, a->explained);
	packet_put_str(&w, a->adopt_error);
	packet_put_int(&w, a->is_adopted);
	return packet_end(&w, e);
}

/* Copy a string and replace invalid UTF-8, which the server must not store. */
static char *to_utf8(const char *s)
{
	const unsigned char *p = (const unsigned char *)s;
	struct buf out = {0};
	size_t n = strlen(s);

	while (*p && *p < 0x80)
		p++;
	if (!*p)
		return xmemdup(s, n);
	for (size_t i = 0, used; i < n; i += used) {
		int32_t cp;

		used = safe_decode(s + i, n - i, &cp);
		if (cp < 0)
			buf_adds(&out, "\xEF\xBF\xBD");
		else
			buf_add(&out, s + i, used);
	}
	return buf_take(&out);
}

static char *take_str(struct packet_in *in)
{
	const char *s = packet_get_str(in);

	return s ? to_utf8(s) : NULL;
}

static char *take_text(struct packet_in *in)
{
	return to_utf8(packet_get_text(in));
}

static double take_real(struct packet_in *in)
{
	double v = packet_get_real(in);

	return isfinite(v) ? v : 0;
}

static void get_rows(struct finding *f, struct packet_in *in)
{
	f->item_count = f->item_cap = packet_get_count(in, ROWS_MAX);
	f->items = xcalloc(f->item_count + 1, sizeof *f->items);
	for (size_t i = 0; i < f->item_count; i++) {
		f->items[i].name = take_text(in);
		f->items[i].state = (enum finding_state)packet_get_enum(in, FINDING_STATE_COUNT);
		in->bad |= f->items[i].state == FINDING_EXCEPTED;
		f->items[i].text = take_text(in);
		f->items[i].values = take_str(in);
	}
	f->metric_count = f->metric_cap = packet_get_count(in, ROWS_MAX);
	f->metrics = xcalloc(f->metric_count + 1, sizeof *f->metrics);
	for (size_t i = 0; i < f->metric_count; i++) {
		struct metric *m = &f->metrics[i];

		m->name = take_text(in);
		m->unit = take_text(in);
		m->value = take_real(in);
		m->full = take_real(in);
	}
}

static void get_finding(struct finding *f, struct packet_in *in)
{
	f->host = take_text(in);
	f->check = take_text(in);
	f->state = (enum finding_state)packet_get_enum(in, FINDING_EXCEPTED);
	f->condition = (enum finding_condition)packet_get_enum(in, CONDITION_COUNT);
	f->summary = take_text(in);
	f->fingerprint = take_str(in);
	f->causes = take_str(in);
	f->values = take_str(in);
	f->facts = take_str(in);
	f->diff = take_str(in);
	f->added = (int)packet_get_int(in);
	f->removed = (int)packet_get_int(in);
	f->at_ms = packet_get_int(in);
	f->valid_until_ms = packet_get_int(in);
	get_rows(f, in);
}

int packet_get_answer(struct judge_answer *out, int64_t *id, struct packet_in *in, struct err *e)
{
	*id = packet_get_int(in);
	*out = (struct judge_answer){0};
	get_finding(&out->finding, in);
	out->samples = get_samples(in, &out->sample_count);
	copy_sample_strings(out->samples, out->sample_count);
	out->adopted = get_files(in, &out->adopted_count);
	copy_file_strings(out->adopted, out->adopted_count);
	out->adopted_cap = out->adopted_count;
	packet_get_strs(in, &out->drop);
	out->explained = take_str(in);
	out->adopt_error = take_str(in);
	out->is_adopted = packet_get_bool(in);
	if (!packet_done(in, e))
		return 0;
	judge_answer_finish(out);
	return -1;
}
