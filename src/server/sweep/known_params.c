#include "config.h"

#include "server/sweep/known_params.h"

#include <string.h>
#include <unistd.h>

#include "config/roles.h"
#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "server/state/core.h"
#include "server/state/lost_key.h"
#include "config/check/argv.h"
#include "config/estate.h"

char *known_params(const struct server_core *core, const struct host *host, const char *release)
{
	CLEANUP(doc_freep) struct doc *params = check_host_params(host);
	CLEANUP(strs_finish) struct strs logins = {0};
	CLEANUP_FREE char *lost = lost_key_tokens(core, host->name);

	for (int i = 0; i < IDENTITY_COUNT; i++)
		strs_add(&logins, host->user[i]);
	if (host->transport == TRANSPORT_LOCAL)
		strs_take(&logins, user_name(geteuid()));
	doc_set_strs(params, "opsdeck_logins", &logins);
	doc_set_strs(params, "opsdeck_secret", &host->secret_files);
	doc_set_strs(params, "opsdeck_tags", &host->tags);
	doc_set_strs(params, "opsdeck_watch", &host->watch);
	if (lost)
		doc_set_str(params, "opsdeck_lost", lost);
	doc_set_str(params, "opsdeck_release", release);
	return json_text(params);
}

static struct doc *unchosen_checks(const struct catalogue *all, const struct host *host)
{
	struct doc *list = doc_new_list();

	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++) {
		struct doc *d;

		if (!c->tags.n || !c->detect_paths.n || check_is_for(c, host) ||
			strs_has(&host->without, c->name))
			continue;
		doc_push(list, d = doc_new_map());
		doc_set_str(d, "name", c->name);
		doc_set_str(d, "tag", c->tags.v[0]);
		doc_set_strs(d, "paths", &c->detect_paths);
	}
	return list;
}

static struct doc *host_names(const struct fleet *f)
{
	struct doc *list = doc_new_list();

	for (const struct host *h = f->hosts; h && h < f->hosts + f->host_count; h++) {
		doc_push_str(list, h->name);
		doc_push_str(list, h->address);
		for (size_t i = 0; i < h->formerly.n; i++)
			doc_push_str(list, h->formerly.v[i]);
	}
	return list;
}

char *known_params_for(const struct server_core *core, const struct host *host,
	const struct check *c, const char *usual)
{
	const struct estate *in = core->estate;
	CLEANUP(doc_freep) struct doc *params = NULL;

	if (!in ||
		!(c->uses_hosts || c->uses_unchosen || c->uses_excepted ||
			c->baseline == BASELINE_TREE) ||
		json_read(&params, usual, strlen(usual), "params", NULL))
		return NULL;
	if (c->baseline == BASELINE_TREE)
		doc_set(params, "opsdeck_exceptions",
			exceptions_for_paths(&in->exceptions, host, c->name));
	if (c->uses_excepted)
		doc_set(params, "opsdeck_excepted",
			exceptions_lasting_items(&in->exceptions, host, c->name));
	if (c->uses_hosts)
		doc_set(params, "opsdeck_hosts", host_names(in->fleet));
	if (c->uses_unchosen)
		doc_set(params, "opsdeck_unchosen", unchosen_checks(in->catalogue, host));
	return json_text(params);
}
