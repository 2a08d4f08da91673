/* Metrics, items and columns that another site has packed: they are read, and their values shown.
 */
#include "config.h"

#include <stdint.h>
#include <stdlib.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "model/finding/series.h"
#include "model/table.h"
#include "store/findings/pack.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	CLEANUP_FREE char *text = xmemdup(data, n);
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(columns_finish) struct columns columns = {0};
	CLEANUP(buf_finish) struct buf shown = {0};
	struct value v;
	char cell[48];

	unpack_metrics(&f, text);
	unpack_items(&f, text);
	unpack_columns(&columns, text);
	for (size_t i = 0; i < f.metric_count; i++)
		metric_text(cell, sizeof cell, f.metrics[i].unit, f.metrics[i].value);
	for (size_t i = 0; i < columns.n; i++)
		if (!name_is_valid(columns.v[i].name))
			abort();
	for (enum column_unit unit = 0; values_get(text, "v", &v) && unit < UNIT_COUNT; unit++)
		table_format(&shown, unit, &v, 1800000000000);
	return 0;
}
