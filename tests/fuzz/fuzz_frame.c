/* Whatever a host sends, the samples are capped. */
#include "config.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "server/sweep/frame.h"

#define BOUNDARY "0123456789abcdef0123456789abcdef"
#define CAP 40

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void require(int truth)
{
	if (!truth)
		abort();
}

static struct sample *read_all(const uint8_t *data, size_t n, size_t *count)
{
	const struct frame_command commands[] = {
		{.check = "a", .command = "x", .entry = "x", .cap = CAP, .timeout_ms = 1000},
		{.check = "b", .command = "y", .entry = "x", .cap = CAP},
	};
	struct frame *f = frame_new(commands, 2, FRAME_NAMES, SUDO_NONE, BOUNDARY);
	struct sample *samples;

	frame_feed(f, FRAME_OUT, (const char *)data, n);
	frame_feed(f, FRAME_ERR, (const char *)data, n);
	require(!frame_complete(f) || frame_began(f));
	frame_noise(f);
	samples = frame_take(f, 1700000000000, "cut", count);
	frame_free(f);
	return samples;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	size_t count;
	struct sample *samples = read_all(data, n, &count);

	require(count == 2);
	for (size_t i = 0; i < count; i++) {
		require(samples[i].out_len <= CAP && samples[i].err_len <= FRAME_ERR_CAP);
		require(samples[i].duration_ms >= 0 && samples[i].at_ms <= 1700000000000);
	}
	samples_free(samples, count);
	return 0;
}
