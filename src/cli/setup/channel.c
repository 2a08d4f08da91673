#include "config.h"

#include "cli/setup/channel.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "model/finding/channel.h"
#include "cli/setup/roles.h"

#define SECRET_MAX 65536 /* bytes of a secret file */

static bool is_url(const char *word)
{
	return str_starts(word, "https://") || str_starts(word, "http://");
}

/* Return the name of the channel type that a URL suggests, or NULL. */
static const char *type_of_url(const char *url)
{
	if (strstr(url, "/api/webhooks/"))
		return channel_types[CHANNEL_DISCORD];
	if (strstr(url, "hooks.slack.com/"))
		return channel_types[CHANNEL_SLACK];
	if (str_ends(url, "/message") || strstr(url, "/message?"))
		return channel_types[CHANNEL_GOTIFY];
	return strstr(url, "ntfy") ? channel_types[CHANNEL_NTFY] : NULL;
}

/* Turn the operator's answer into a channel for serve.yml, and the text of a secret file. */
static int read_answer(struct buf *line, struct buf *secret, const char *answer, struct err *e)
{
	CLEANUP(strs_finish) struct strs all = {0}, words = {0};
	const char *type = NULL;
	size_t at = 0;

	strs_split(&all, answer, ' ');
	for (size_t i = 0; i < all.n; i++)
		if (*all.v[i])
			strs_add(&words, all.v[i]);
	if (words.n == 1 && strchr(words.v[0], '@') && mail_address_is_valid(words.v[0])) {
		buf_addf(line, "channels:\n  mail: {type: mail, to: [\"%s\"]}\n", words.v[0]);
		return 0;
	}
	for (int k = 0; words.n && k < CHANNEL_MAIL; k++)
		if (str_eq(words.v[0], channel_types[k]))
			type = words.v[at++];
	if (words.n == at || words.n > at + 2 || !is_url(words.v[at]))
		return err_set(e, ERR_INPUT,
			"your answer is neither a mail address nor a URL with https:// or http://");
	type = type ? type : type_of_url(words.v[at]);
	if (!type)
		return err_set(e, ERR_INPUT,
			"this URL does not show which service it is: put ntfy, gotify, discord or "
			"slack before it, or json for any other webhook");
	buf_addf(line, "channels:\n  %s: {type: %s, secret: /etc/opsdeck/%s.secret}\n", type, type,
		type);
	for (; at < words.n; at++)
		buf_addf(secret, "%s\n", words.v[at]);
	return 0;
}

/* Copy the text of serve.yml without the key `channels` and its value. */
static void copy_without_channels(struct buf *out, const char *text)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	bool in_channels = false;

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		const char *line = lines.v[i];
		bool is_content = *line && *line != '#';

		if (is_content && *line != ' ')
			in_channels = str_starts(line, "channels:");
		if (is_content ? !in_channels : *line || i + 1 < lines.n)
			buf_addf(out, "%s\n", line);
	}
}

static int set_text(struct setup_roles *r, const char *text, const char *secret, struct err *e)
{
	struct serve_file file;

	if (serve_file_read(&file, text, strlen(text), "serve.yml", e))
		return -1;
	serve_file_finish(&r->file);
	r->file = file;
	str_set(&r->text, text);
	str_set(&r->new_secret, secret);
	return 0;
}

/* Set the channel from an answer: "[TYPE] URL [TOKEN]", or a mail address. */
static int set_channel(struct setup_roles *r, const char *base, const char *answer, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0}, secret = {0};

	copy_without_channels(&text, base);
	if (read_answer(&text, &secret, answer, e))
		return -1;
	return set_text(r, text.data, secret.len ? secret.data : NULL, e);
}

void setup_channel_save(struct setup_roles *r)
{
	const struct server_config *config = &r->file.config;
	CLEANUP(buf_finish) struct buf secret = {0};

	/* A new channel writes only there. Elsewhere, another account could have put a link. */
	if (config->channel_count && config->channels->secret &&
		str_starts(config->channels->secret, "/etc/opsdeck/") &&
		!file_read(&secret, config->channels->secret, SECRET_MAX, NULL))
		str_set(&r->old_secret, buf_str(&secret));
}

int setup_channel_restore(struct setup_roles *r, const char *base, struct err *e)
{
	return set_text(r, base, r->old_secret, e);
}

bool setup_channel_ask(struct setup_roles *r, const char *base)
{
	out_printf("Where shall alarms go? Give a mail address, or a service and its URL, such as\n"
		   "`ntfy URL`. The others are gotify, discord, slack, and json for any webhook.\n"
		   "A token may follow the URL. An empty answer leaves this for later.\n");
	for (;;) {
		CLEANUP_FREE char *answer = console_ask("Channel:");
		struct err e;

		if (str_blank(answer))
			return false;
		if (!set_channel(r, base, answer, &e))
			return true;
		out_error("%s", e.msg);
	}
}
