#include "config.h"

#include "judge/jq/program.h"

#include <jq.h>
#include <limits.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"

#define SOURCE_MAX (1024 * 1024)
#define DEPTH_MAX 200
#define EXACT_MAX 9007199254740992.0 /* 2^53: a double holds every integer up to here */

struct program {
	const char *prelude;
	char *text;
	jq_state *jq;	  /* the compiled jq program, or NULL until compiled */
	struct err error; /* why the program does not compile */
};

struct program *program_new(const char *prelude, const char *text)
{
	struct program *p = xcalloc(1, sizeof *p);

	p->prelude = prelude ? prelude : "";
	p->text = xstrdup(text);
	return p;
}

void program_free(struct program *p)
{
	if (!p)
		return;
	if (p->jq)
		jq_teardown(&p->jq);
	free(p->text);
	free(p);
}

/* ---- compiling ---- */

/* Keep the useful part of libjq's first message, "jq: error: MESSAGE at <top-level>, line N:". */
static void on_error(void *arg, jv message)
{
	static const char prefix[] = "jq: error: ", place[] = " at <top-level>, line ";
	struct err *e = arg;

	if (!e->code && jv_get_kind(message) == JV_KIND_STRING) {
		const char *text = jv_string_value(message), *at = strstr(text, place);
		const char *shell = strstr(text, " (Unix shell quoting");
		const char *end = shell ? shell : at ? at : text + strcspn(text, "\n");

		if (str_starts(text, prefix))
			text += sizeof prefix - 1;
		err_set(e, ERR_INPUT, "line %ld: %.*s",
			at ? strtol(at + sizeof place - 1, NULL, 10) : 1, (int)(end - text), text);
	}
	jv_free(message);
}

static void ignore_message(void *arg, jv message)
{
	(void)arg;
	jv_free(message);
}

static int compile(struct program *p, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {.max = SOURCE_MAX};
	int rc;

	/* Keep the program on the first line, so that libjq's line numbers match the author's. */
	buf_addf(&text, "%s . as [$now, $params, $previous, $in] | $in | (", p->prelude);
	if (program_clean(&text, p->text, e))
		return -1;
	buf_adds(&text, "\n)");
	p->jq = jq_init();
	if (!p->jq)
		return err_set(e, ERR_FAIL, "cannot initialize libjq, which evaluates the checks");
	e->code = ERR_NONE;
	jq_set_error_cb(p->jq, on_error, e);
	rc = jq_compile(p->jq, buf_str(&text)) ? 0 : -1;
	jq_set_error_cb(p->jq, ignore_message, NULL);
	if (rc)
		jq_teardown(&p->jq);
	if (rc && !e->code)
		err_set(e, ERR_INPUT, "the jq program does not compile");
	return rc;
}

int program_compile(struct program *p, struct err *e)
{
	if (p->jq || (!p->error.code && !compile(p, &p->error)))
		return 0;
	*e = p->error;
	return -1;
}

/* ---- values ---- */

static jv from_doc(const struct doc *d);

static jv string_from(const char *s, size_t n)
{
	return n > INT_MAX / 2 ? jv_string("") : jv_string_sized(s, (int)n);
}

static jv list_from(const struct doc *d)
{
	jv list = jv_array();

	for (size_t i = 0; i < doc_len(d); i++)
		list = jv_array_append(list, from_doc(doc_at(d, i)));
	return list;
}

static jv map_from(const struct doc *d)
{
	jv map = jv_object();

	for (size_t i = 0; i < doc_len(d); i++)
		map = jv_object_set(map, jv_string(doc_key(d, i)), from_doc(doc_value(d, i)));
	return map;
}

static jv from_doc(const struct doc *d)
{
	switch (doc_type(d)) {
	case DOC_NULL:
		break;
	case DOC_BOOL:
		return jv_bool(doc_bool(d));
	case DOC_INT:
		return jv_number((double)doc_int(d));
	case DOC_REAL:
		return jv_number(doc_real(d));
	case DOC_STRING:
		return string_from(doc_str(d), doc_str_len(d));
	case DOC_LIST:
		return list_from(d);
	case DOC_MAP:
		return map_from(d);
	}
	return jv_null();
}

static struct doc *number_to(double v)
{
	if (isnan(v) || isinf(v))
		return doc_new_null();
	if (v >= -EXACT_MAX && v <= EXACT_MAX && v == (double)(int64_t)v)
		return doc_new_int((int64_t)v);
	return doc_new_real(v);
}

static int to_doc(struct doc **out, jv v, int depth, struct err *e);

static int list_to(struct doc **out, jv v, int depth, struct err *e)
{
	int n = jv_array_length(jv_copy(v));

	*out = doc_new_list();
	for (int i = 0; i < n; i++) {
		struct doc *element = NULL;

		if (to_doc(&element, jv_array_get(jv_copy(v), i), depth + 1, e))
			return -1;
		doc_push(*out, element);
	}
	return 0;
}

static int map_to(struct doc **out, jv v, int depth, struct err *e)
{
	*out = doc_new_map();
	for (int i = jv_object_iter(v); jv_object_iter_valid(v, i); i = jv_object_iter_next(v, i)) {
		jv key = jv_object_iter_key(v, i);
		struct doc *value = NULL;

		if (to_doc(&value, jv_object_iter_value(v, i), depth + 1, e)) {
			jv_free(key);
			return -1;
		}
		doc_set(*out, jv_string_value(key), value);
		jv_free(key);
	}
	return 0;
}

/* Convert a jq value and free it. On failure *out is NULL. */
static int to_doc(struct doc **out, jv v, int depth, struct err *e)
{
	int rc = 0;

	*out = NULL;
	switch (jv_get_kind(v)) {
	case JV_KIND_FALSE:
	case JV_KIND_TRUE:
		*out = doc_new_bool(jv_get_kind(v) == JV_KIND_TRUE);
		break;
	case JV_KIND_NUMBER:
		*out = number_to(jv_number_value(v));
		break;
	case JV_KIND_STRING:
		*out = doc_new_strn(jv_string_value(v), (size_t)jv_string_length_bytes(jv_copy(v)));
		break;
	case JV_KIND_ARRAY:
	case JV_KIND_OBJECT:
		if (depth == DEPTH_MAX)
			rc = err_set(e, ERR_LIMIT, "the jq program's result is nested too deep");
		else if (jv_get_kind(v) == JV_KIND_ARRAY)
			rc = list_to(out, v, depth, e);
		else
			rc = map_to(out, v, depth, e);
		break;
	case JV_KIND_INVALID:
	case JV_KIND_NULL:
		*out = doc_new_null();
		break;
	}
	jv_free(v);
	if (rc) {
		doc_free(*out);
		*out = NULL;
	}
	return rc;
}

/* ---- calls from jq to C ---- */

struct pending_call {
	const struct program_function *functions;
	jv request; /* [NAME, ARGUMENT] */
};

static void on_debug(void *arg, jv request)
{
	struct pending_call *c = arg;

	jv_free(c->request);
	c->request = request;
}

static jv on_input(jq_state *jq, void *arg)
{
	const struct pending_call *c = arg;
	CLEANUP(doc_freep) struct doc *request = NULL, *result = NULL;
	struct err e = {0};

	(void)jq;
	if (to_doc(&request, jv_copy(c->request), 0, &e))
		return jv_invalid_with_msg(jv_string(e.msg));
	for (const struct program_function *f = c->functions; f && f->name; f++)
		if (str_eq(f->name, doc_str(doc_at(request, 0)))) {
			result = f->call(doc_at(request, 1));
			return from_doc(result);
		}
	return jv_invalid_with_msg(jv_string("this function is not available here"));
}

/* ---- running ---- */

static int run_error(jv result, struct err *e)
{
	jv message = jv_invalid_get_msg(result);

	if (jv_get_kind(message) == JV_KIND_NULL)
		message = jv_string("gave no result");
	else if (jv_get_kind(message) != JV_KIND_STRING)
		message = jv_dump_string(message, 0);
	err_set(e, ERR_FAIL, "%s", jv_string_value(message));
	jv_free(message);
	return -1;
}

int program_run(struct program *p, const struct doc *input, const struct program_vars *vars,
	struct doc **out, struct err *e)
{
	struct pending_call call = {.functions = vars->functions, .request = jv_null()};
	jv all, result;
	int rc;

	*out = NULL;
	if (program_compile(p, e))
		return -1;
	all = JV_ARRAY(jv_number((double)vars->now_s), from_doc(vars->params),
		from_doc(vars->previous), from_doc(input));
	jq_set_debug_cb(p->jq, on_debug, &call);
	jq_set_input_cb(p->jq, on_input, &call);
	jq_start(p->jq, all, 0);
	result = jq_next(p->jq);
	rc = jv_is_valid(result) ? to_doc(out, result, 0, e) : run_error(result, e);
	jq_start(p->jq, jv_null(), 0); /* make libjq free the input value */
	jv_free(call.request);
	return rc;
}
