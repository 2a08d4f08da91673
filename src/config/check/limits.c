#include "config.h"

#include "config/check/limits.h"

#include <math.h>
#include <stdlib.h>

#include "base/mem.h"
#include "base/codec/json.h"
#include "config/check/params.h"

/* Return the factor that converts a param's unit to that of a metric: ratio or seconds. */
static double factor_of(const char *unit)
{
	static const struct {
		const char *unit;
		double factor;
	} factors[] = {{"percent", 0.01}, {"minutes", 60}, {"hours", 3600}, {"days", 86400}};

	for (size_t i = 0; i < sizeof factors / sizeof *factors; i++)
		if (str_eq(factors[i].unit, unit))
			return factors[i].factor;
	return 1;
}

void check_limits_read(struct check_limits *out, const char *declared, const char *given)
{
	CLEANUP(doc_freep) struct doc *own = json_parse(given);

	*out = (struct check_limits){.declared = json_parse(declared)};
	for (size_t i = 0; i < doc_len(out->declared); i++) {
		const struct doc *d = doc_value(out->declared, i);
		const char *name = doc_key(out->declared, i), *type = doc_get_str(d, "type", "");
		const struct doc *value =
			doc_get(own, name) ? doc_get(own, name) : doc_get(d, "default");
		struct check_limit l = {.name = name,
			.help = doc_get_str(d, "help", ""),
			.unit = doc_get_str(d, "unit", ""),
			.metric = doc_get_str(d, "metric", NULL),
			.value = value ? doc_real(value) : NAN,
			.is_default = !doc_get(own, name)};

		l.in_metric = l.value * factor_of(l.unit);
		/* Skip integer params without a unit, such as ports: they are not thresholds. */
		if (str_eq(type, "number") || (str_eq(type, "integer") && *l.unit))
			*ARR_ADD(out->v, out->n, out->cap) = l;
	}
}

void check_limits_finish(struct check_limits *l)
{
	free(l->v);
	doc_free(l->declared);
	*l = (struct check_limits){0};
}
