/* Whatever stands in a check's expression, cleaning it ends, and what came out clean stays as it
 * is. */
#include "config.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "judge/jq/program.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = xstrndup((const char *)data, n);
	struct buf once = {0}, twice = {0};
	struct err e;

	if (!program_clean(&once, text, &e) &&
		(program_clean(&twice, buf_str(&once), &e) ||
			strcmp(buf_str(&once), buf_str(&twice)) != 0))
		abort();
	buf_finish(&once);
	buf_finish(&twice);
	free(text);
	return 0;
}
