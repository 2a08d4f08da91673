/* Sends the server's log to the operators who run a command with --verbose. */
#include "config.h"

#include "base/codec/doc.h"
#include "base/mem.h"
#include "server/state/core.h"

struct followers {
	struct log *log;
	struct req **requests;
	size_t count, cap;
};

static void followers_finish(void *state)
{
	struct followers *f = state;

	f->log->copy = NULL;
	free(f->requests);
}

CORE_PART(followers_of, struct followers, followers_finish)

static void send_line(void *arg, enum log_level level, const char *text)
{
	struct followers *f = arg;
	size_t kept = 0;

	/* Avoid recursion: req_answer also writes to the log. */
	f->log->copy = NULL;
	for (size_t i = 0; i < f->count; i++) {
		struct req *r = f->requests[i];
		struct doc *line;

		if (!r->conn) {
			req_answer(r, NULL);
			continue;
		}
		line = doc_new_map();
		doc_set_str(line, "level", log_level_names[level]);
		doc_set_str(line, "text", text);
		req_progress(r, line);
		f->requests[kept++] = r;
	}
	f->count = kept;
	if (kept)
		f->log->copy = send_line;
}

/* Stream the server's log as progress messages {level, text}, until the client disconnects. */
int handle_follow_log(struct req *r, struct err *e)
{
	struct followers *f = followers_of(r->core);

	(void)e;
	*ARR_ADD(f->requests, f->count, f->cap) = r;
	f->log = r->core->log;
	f->log->copy = send_line;
	f->log->arg = f;
	return 0;
}
