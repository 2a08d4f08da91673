#include "config.h"

#include "server/change/inspect/held_output.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"

#define HELD_MAX ((size_t)1 << 20)

/* Return the output file's path, named after the plan so as to be deleted with it. Caller frees. */
static char *path_of(const struct server_core *core, const struct snap_proposal *p)
{
	return xasprintf("%s/%s.%s.output", core->paths.plans, p->plan, p->id);
}

struct doc *held_read(const struct server_core *core, const struct snap_proposal *p)
{
	CLEANUP_FREE char *path = path_of(core, p);
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *list;

	if (file_read(&text, path, HELD_MAX, NULL) ||
		json_read(&list, buf_str(&text), text.len, path, NULL))
		return doc_new_list();
	return list;
}

static int add_held(const struct server_core *core, const struct snap_proposal *p,
	const struct step_run *step, struct err *e)
{
	CLEANUP_FREE char *path = path_of(core, p);
	CLEANUP(doc_freep) struct doc *list = held_read(core, p);
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *entry = doc_new_map();

	doc_set_str(entry, "phase", step->phase);
	doc_set_int(entry, "index", step->index);
	doc_set_str(entry, "host", step->host);
	doc_set_str(entry, "title", step->title);
	doc_set_str(entry, "state", step->state);
	doc_set_str(entry, "output", step->held);
	doc_push(list, entry);
	json_write(&text, list);
	return text.len > HELD_MAX ? 0 : file_write(path, text.data, text.len, 0600, e);
}

int held_put_step(const struct server_core *core, const struct snap_proposal *p,
	const struct step_run *step, struct err *e)
{
	if (store_put_step_run(core->store, p->id, step, e))
		return -1;
	return step->held ? add_held(core, p, step, e) : 0;
}
