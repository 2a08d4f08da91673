#include "config.h"

#include "io/ssh/libssh2/negotiate.h"

#include <libssh2.h>
#include <stdint.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/safe.h"
#include "io/ssh/common/bytes.h"
#include "io/ssh/libssh2/conn.h"

#define KEXINIT 20
#define COOKIE 16
#define SHOWN 200 /* maximum bytes of an algorithm list to show in an error */

/* Return the data after the "SSH-" banner line; NULL if that line is incomplete. */
static const unsigned char *skip_banner(const unsigned char *p, const unsigned char *end)
{
	while (p < end) {
		const unsigned char *eol = memchr(p, '\n', (size_t)(end - p));
		bool is_banner = end - p >= 4 && !memcmp(p, "SSH-", 4);

		if (!eol)
			return NULL;
		p = eol + 1;
		if (is_banner)
			return p;
	}
	return NULL;
}

bool kex_read(struct kex_offer *out, const void *bytes, size_t n)
{
	const unsigned char *end = (const unsigned char *)bytes + n;
	const unsigned char *p = n ? skip_banner(bytes, end) : NULL;
	struct bytes packet, names;

	*out = (struct kex_offer){0};
	if (!p || !bytes_string(&(struct bytes){p, (size_t)(end - p)}, &packet))
		return false;
	/* Skip the padding length, the message number and the cookie. */
	if (packet.n < 2 + COOKIE || packet.p[1] != KEXINIT)
		return false;
	packet.p += 2 + COOKIE;
	packet.n -= 2 + COOKIE;
	for (int i = 0; i < KEX_CLASS_COUNT; i++) {
		CLEANUP(buf_finish) struct buf list = {0};

		if (!bytes_string(&packet, &names))
			return false;
		safe_text(&list, (const char *)names.p, names.n, SAFE_ASCII);
		strs_split(&out->lists[i], buf_str(&list), ',');
	}
	return true;
}

void kex_offer_finish(struct kex_offer *o)
{
	for (int i = 0; i < KEX_CLASS_COUNT; i++)
		strs_finish(&o->lists[i]);
}

bool kex_explain(struct err *e, const struct kex_offer *host, const struct kex_offer *ours,
	const char *library)
{
	static const char *const names[KEX_CLASS_COUNT] = {[KEX_METHOD] = "key exchange",
		[KEX_HOST_KEY] = "host key",
		[KEX_CIPHER_OUT] = "cipher",
		[KEX_CIPHER_IN] = "cipher",
		[KEX_MAC_OUT] = "MAC",
		[KEX_MAC_IN] = "MAC"};
	CLEANUP_FREE char *offered = NULL, *supported = NULL;
	int i = 0;

	while (i < KEX_CLASS_COUNT && strs_overlap(&host->lists[i], &ours->lists[i]))
		i++;
	if (i == KEX_CLASS_COUNT)
		return false;
	offered = strs_join(&host->lists[i], ",");
	supported = strs_join(&ours->lists[i], ",");
	if (i == KEX_HOST_KEY)
		err_set(e, ERR_REFUSED,
			"no common host key algorithm: the host offers %.*s; the known keys and %s "
			"allow %.*s",
			SHOWN, offered, library, SHOWN, supported);
	else
		err_set(e, ERR_UNREACHABLE,
			"no common %s: the host offers %.*s; %s supports %.*s "
			"(`transport: openssh` supports more)",
			names[i], SHOWN, offered, library, SHOWN, supported);
	return true;
}

/* List the algorithms that libssh2 supports. The list `only`, if set, filters and orders them. */
static void add_supported(struct strs *out, LIBSSH2_SESSION *ssh, int method, const char *only)
{
	CLEANUP(strs_finish) struct strs wanted = {0}, all = {0};
	const char **list = NULL;
	int n = libssh2_session_supported_algs(ssh, method, &list);

	for (int i = 0; i < n; i++)
		strs_add(&all, list[i]);
	if (n > 0)
		libssh2_free(ssh, list);
	strs_split(&wanted, only ? only : "", ',');
	for (size_t i = 0; i < wanted.n; i++)
		if (strs_has(&all, wanted.v[i]))
			strs_add(out, wanted.v[i]);
	if (!only)
		strs_copy(out, &all);
}

int negotiate_prefer(struct conn *c, const char *algorithms, struct err *e)
{
	CLEANUP(strs_finish) struct strs supported = {0};
	CLEANUP_FREE char *list = NULL;

	/* Drop unsupported algorithms here, because libssh2 1.10 corrupts the list doing so. */
	add_supported(&supported, c->ssh, LIBSSH2_METHOD_HOSTKEY, algorithms);
	list = strs_join(&supported, ",");
	if (!supported.n || libssh2_session_method_pref(c->ssh, LIBSSH2_METHOD_HOSTKEY, list))
		return err_set(e, ERR_REFUSED,
			"libssh2 %s does not support the known host keys (%s)", libssh2_version(0),
			algorithms);
	return 0;
}

/* True if the host offers a key type listed in known_hosts. If not, the host key has changed. */
static bool has_wanted_key(const struct kex_offer *host, const char *algorithms)
{
	CLEANUP(strs_finish) struct strs wanted = {0};

	strs_split(&wanted, algorithms, ',');
	return strs_overlap(&host->lists[KEX_HOST_KEY], &wanted);
}

void negotiate_explain(struct conn *c, int rc, const char *algorithms, struct err *e)
{
	static const int methods[KEX_CLASS_COUNT] = {[KEX_METHOD] = LIBSSH2_METHOD_KEX,
		[KEX_HOST_KEY] = LIBSSH2_METHOD_HOSTKEY,
		[KEX_CIPHER_OUT] = LIBSSH2_METHOD_CRYPT_CS,
		[KEX_CIPHER_IN] = LIBSSH2_METHOD_CRYPT_SC,
		[KEX_MAC_OUT] = LIBSSH2_METHOD_MAC_CS,
		[KEX_MAC_IN] = LIBSSH2_METHOD_MAC_SC};
	struct kex_offer host, ours = {0};
	CLEANUP_FREE char *library = xasprintf("libssh2 %s", libssh2_version(0));

	for (int i = 0; i < KEX_CLASS_COUNT; i++)
		add_supported(
			&ours.lists[i], c->ssh, methods[i], i == KEX_HOST_KEY ? algorithms : NULL);
	/* Look for an algorithm mismatch first, since that also makes the host disconnect. */
	if (!kex_read(&host, buf_str(&c->greeting), c->greeting.len) ||
		!kex_explain(e, &host, &ours, library)) {
		if (rc == LIBSSH2_ERROR_BANNER_RECV && !c->ended)
			err_set(e, ERR_UNREACHABLE, "this port does not speak SSH");
		else
			conn_explain(c, e, "the SSH handshake failed");
	} else {
		c->unsupported = has_wanted_key(&host, algorithms);
	}
	kex_offer_finish(&host);
	kex_offer_finish(&ours);
}
