/* Whatever stands in sudoers: the answer names a line that is there. */
#include "config.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "estate/sudo/allows.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void require(int truth)
{
	if (!truth)
		abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	static char word0[] = "/usr/bin/systemctl", word1[] = "restart", word2[] = "a.service";
	static char *words[] = {word0, word1, word2, NULL};
	const struct strs argv = {.v = words, .n = 3};
	struct strs texts = {0};
	struct sudoers_answer a;
	int last = 1;

	for (size_t i = 0; i < n; i++)
		last += data[i] == '\n';
	strs_addn(&texts, (const char *)data, n);
	a = sudoers_allows(
		&(struct sudoers_question){.texts = &texts, .user = "luna", .argv = &argv});
	require(a.line <= last && a.verdict < SUDOERS_VERDICT_COUNT);
	require((a.line == 0) == (a.verdict == SUDOERS_NONE));
	strs_finish(&texts);
	return 0;
}
