#include "config.h"

#include "io/ssh/common/keys.h"

#include <errno.h>
#include <libssh2.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "io/ssh/hostkey/known_hosts.h"

#define KEY_FILE_MAX ((size_t)64 << 10)

static int read_public(struct buf *blob, const char *path, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(strs_finish) struct strs words = {0};
	int rc;

	if (file_read(&text, path, KEY_FILE_MAX, e))
		return -1;
	if (text.len)
		text.data[strcspn(text.data, "\r\n")] = '\0';
	strs_split(&words, buf_str(&text), ' ');
	rc = words.n < 2 ? -1 : base64_decode(blob, words.v[1], strlen(words.v[1]), NULL);
	if (rc)
		err_set(e, ERR_INPUT, "%s is not a public key", path);
	return rc;
}

/* Overwrite the key in memory before freeing it. */
static void finish_secret(struct buf *b)
{
	if (b->len)
		explicit_bzero(b->data, b->len);
	buf_finish(b);
}

static bool decode_pem(struct buf *out, const struct buf *text)
{
	struct buf digits = {0};
	const char *p, *end;
	bool ok;

	p = strstr(buf_str(text), "-----BEGIN ");
	p = p ? strchr(p, '\n') : NULL;
	end = p ? strstr(p, "-----END ") : NULL;
	if (!end)
		return false;
	for (; p < end; p++)
		if (*p != '\n' && *p != '\r')
			buf_addc(&digits, *p);
	ok = !base64_decode(out, buf_str(&digits), digits.len, NULL);
	finish_secret(&digits);
	return ok;
}

bool key_file_is_rsa(const char *path)
{
	struct buf text = {0}, bytes = {0};
	bool rsa;

	if (file_read(&text, path, KEY_FILE_MAX, NULL))
		return false;
	rsa = strstr(buf_str(&text), "BEGIN RSA PRIVATE KEY") ||
	      (decode_pem(&bytes, &text) &&
		      memmem(bytes.data, bytes.len < 256 ? bytes.len : 256, "ssh-rsa", 7));
	finish_secret(&text);
	finish_secret(&bytes);
	return rsa;
}

/* Detect a passphrase. An OpenSSH key starts with "openssh-key-v1", NUL and the cipher, which is
 * "none" without a passphrase (PROTOCOL.key). Older formats say ENCRYPTED. */
static bool has_passphrase(const char *path)
{
	static const char magic[] = "openssh-key-v1\0\0\0\0\4none";
	struct buf text = {0}, bytes = {0};
	bool encrypted;

	if (file_read(&text, path, KEY_FILE_MAX, NULL))
		return false;
	decode_pem(&bytes, &text);
	if (bytes.len >= sizeof magic - 1 && !memcmp(bytes.data, magic, 15))
		encrypted = memcmp(bytes.data, magic, sizeof magic - 1) != 0;
	else
		encrypted = strstr(buf_str(&text), "ENCRYPTED") != NULL;
	finish_secret(&text);
	finish_secret(&bytes);
	return encrypted;
}

int key_file_check(const char *path, struct err *e)
{
	struct buf text = {0};
	struct stat st;
	int rc = 0;

	if (stat(path, &st))
		return err_sys(e, errno, "cannot read the key %s", path);
	if (st.st_uid == geteuid() && st.st_mode & 077)
		return err_set(e, ERR_REFUSED,
			"the key %s is open to others (mode %04o): run chmod 600 on it", path,
			(unsigned)(st.st_mode & 07777));
	if (file_read(&text, path, KEY_FILE_MAX, e))
		return -1;
	if (!strstr(buf_str(&text), "PRIVATE KEY-----"))
		rc = err_set(e, ERR_INPUT, "%s is not a private key", path);
	else if (has_passphrase(path))
		rc = err_set(e, ERR_REFUSED,
			"the key %s has a passphrase: load it into an SSH agent with ssh-add",
			path);
	finish_secret(&text);
	return rc;
}

static int choose_named(struct key_choice *out, const char *key, const char *agent, struct err *e)
{
	CLEANUP_FREE char *pub = str_ends(key, ".pub") ? xstrdup(key) : xasprintf("%s.pub", key);
	bool by_agent = str_ends(key, ".pub") || !file_exists(key) ||
			(!str_empty(agent) && file_exists(pub) && has_passphrase(key));
	int rc = 0;

	if (by_agent) {
		out->source = KEY_AGENT_ONE;
		rc = file_exists(pub) ? read_public(&out->blob, pub, e)
				      : err_set(e, ERR_MISSING, "there is no key file %s", key);
	} else {
		out->path = xstrdup(key);
	}
	return rc;
}

void key_list_defaults(struct strs *out)
{
	static const char *const types[] = {"ed25519", "ecdsa", "rsa", "ed25519_sk", "ecdsa_sk"};
	const char *home = getenv("HOME");

	for (size_t i = 0; home && i < sizeof types / sizeof *types; i++) {
		CLEANUP_FREE char *path = xasprintf("%s/.ssh/id_%s", home, types[i]);

		if (file_exists(path))
			strs_add(out, path);
	}
}

static bool choose_default(struct key_choice *out)
{
	CLEANUP(strs_finish) struct strs paths = {0};

	key_list_defaults(&paths);
	out->path = paths.n ? xstrdup(paths.v[0]) : NULL;
	return out->path;
}

bool key_type_needs_openssh(const char *type)
{
	return str_starts(type, "sk-") || (str_eq(type, "ssh-rsa") && !libssh2_version(0x010b00));
}

static bool file_needs_openssh(const char *key)
{
	int stem = (int)(strlen(key) - (str_ends(key, ".pub") ? strlen(".pub") : 0));
	CLEANUP_FREE char *pub = xasprintf("%.*s.pub", stem, key),
			  *cert = xasprintf("%.*s-cert.pub", stem, key);
	CLEANUP(buf_finish) struct buf blob = {0};
	char type[64] = "";

	if (!read_public(&blob, pub, NULL))
		key_type(type, sizeof type, blob.data, blob.len);
	return file_exists(cert) ||
	       key_type_needs_openssh(!*type && key_file_is_rsa(key) ? "ssh-rsa" : type);
}

bool key_needs_openssh(const char *key)
{
	CLEANUP(strs_finish) struct strs paths = {0};

	if (key)
		return file_needs_openssh(key);
	key_list_defaults(&paths);
	return paths.n > 1 || (paths.n && file_needs_openssh(paths.v[0]));
}

int key_choose(struct key_choice *out, const char *key, const char *agent, struct err *e)
{
	*out = (struct key_choice){.source = KEY_FILE};
	if (key)
		return choose_named(out, key, agent, e);
	if (!str_empty(agent)) {
		out->source = KEY_AGENT_ALL;
		if (choose_default(out) && key_file_check(out->path, NULL)) {
			free(out->path);
			out->path = NULL;
		}
		return 0;
	}
	if (choose_default(out))
		return 0;
	return err_set(e, ERR_MISSING,
		"no key and no SSH agent to log in with: start ssh-agent, run ssh-add, then "
		"`opsdeck sweep`");
}

void key_choice_finish(struct key_choice *k)
{
	free(k->path);
	buf_finish(&k->blob);
	*k = (struct key_choice){0};
}
