/* Whatever stands in sudoers: each statement names a line that is there. */
#include "config.h"

#include <stdint.h>
#include <stdlib.h>

#include "base/codec/doc.h"
#include "config/sudo/read.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	CLEANUP(doc_freep) struct doc *statements = NULL;
	int last = 1;

	for (size_t i = 0; i < n; i++)
		last += data[i] == '\n';
	if (sudoers_read(&statements, (const char *)data, n, NULL))
		return 0;
	for (size_t i = 0; i < doc_len(statements); i++)
		if (doc_get_int(doc_at(statements, i), "line", 0) > last)
			abort();
	return 0;
}
