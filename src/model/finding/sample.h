/* The raw output of one command on one host. The output may be hostile and may hold secrets. */
#ifndef OPSDECK_MODEL_FINDING_SAMPLE_H
#define OPSDECK_MODEL_FINDING_SAMPLE_H

#include <stddef.h>
#include <stdint.h>

enum sample_status {
	SAMPLE_RAN,
	SAMPLE_ABSENT,	 /* the command was skipped, since a path that it needs is missing */
	SAMPLE_TIMEOUT,	 /* the command's own time limit passed */
	SAMPLE_CUT,	 /* the connection broke or the host's deadline passed */
	SAMPLE_NOT_MADE, /* the command was not started; sample.note has the reason */
	SAMPLE_UNLISTED, /* not started: the host's list of allowed commands is outdated */
	SAMPLE_STATUS_COUNT
};

struct sample {
	char *check;
	char *command;
	char *item; /* the list element that the command ran for (`each:`); or NULL */
	enum sample_status status;
	int exit_status; /* the command's exit status; valid only if it ran to its end */
	char *out;	 /* stdout, NUL-terminated */
	size_t out_len;
	char *err;
	size_t err_len;
	bool truncated; /* true if stdout reached the command's size limit */
	int64_t at_ms;	/* when the command ended */
	int64_t duration_ms;
	char *note; /* why the command was not started; or NULL */
};

void sample_finish(struct sample *s);
void samples_free(struct sample *s, size_t n);
const char *sample_status_name(enum sample_status s);
bool sample_status_parse(const char *s, enum sample_status *out);

#endif
