#include "config.h"

#include "cli/enrol/own_ssh.h"

#include <errno.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/load.h"
#include "config/fleet/fleet.h"
#include "cli/import/sshconfig.h"
#include "io/ssh/hostkey/known_hosts.h"

#define FILE_MAX ((size_t)8 << 20)
#define SETTINGS_MS 30000
#define DIR_PATTERN "/tmp/opsdeck-ssh.XXXXXX" /* not $TMPDIR: sockets need short paths */

/*
 * Remote command that runs the first line of its input as a script. Unlike a script in ssh's
 * arguments, this works with any login shell, even tcsh, and has no length limit.
 */
#define RUN_INPUT "IFS= read -r s && eval \"$(printf %b \"$s\")\""

struct own_ssh {
	char *file;
	char dir[sizeof DIR_PATTERN];
	pid_t cleaner;
	int cleaner_input;
	struct strs aliases;
	char *defaults; /* cached `ssh -G` output for a host not in ssh_config, or NULL */
	struct machine *first, **end;
	size_t count;
};

/* Create a temporary directory, which a child process removes even if opsdeck is killed. */
static int make_dir(struct own_ssh *s, struct err *e)
{
	static const char script[] =
#include "cli/enrol/own_ssh_clean.sh.inc"
		;
	const char *const argv[] = {"/bin/sh", "-c", script, "sh", s->dir, NULL};
	int output;

	if (!mkdtemp(s->dir))
		return err_sys(e, errno, DIR_PATTERN);
	if (child_pipe(&s->cleaner, &s->cleaner_input, &output, argv, (const char *const *)environ,
		    e)) {
		s->cleaner = 0;
		rmdir(s->dir);
		return -1;
	}
	close(output);
	return 0;
}

int own_ssh_new(struct own_ssh **out, const char *file, struct err *e)
{
	struct own_ssh *s = xcalloc(1, sizeof *s);
	CLEANUP(strs_finish) struct strs places = {0};
	int rc;

	*s = (struct own_ssh){.dir = DIR_PATTERN, .end = &s->first};
	if (file && !(s->file = realpath(file, NULL)))
		rc = err_sys(e, errno, "%s", file);
	else if (import_ssh_names(&s->aliases, &places, s->file, e) && e->code != ERR_MISSING)
		rc = -1;
	else
		rc = make_dir(s, e);
	*out = rc ? NULL : s;
	if (rc)
		own_ssh_free(s);
	return rc;
}

static void machine_free(struct machine *m)
{
	hop_finish(&m->at);
	free(m->settings);
	free(m->files);
	buf_finish(&m->keys);
	free(m);
}

void own_ssh_free(struct own_ssh *s)
{
	if (!s)
		return;
	if (s->cleaner) {
		close(s->cleaner_input);
		waitpid(s->cleaner, NULL, 0);
	}
	for (struct machine *m; (m = s->first); machine_free(m))
		s->first = m->next;
	strs_finish(&s->aliases);
	free(s->defaults);
	free(s->file);
	free(s);
}

static int write_file(
	const struct machine *m, const char *suffix, const struct buf *text, struct err *e)
{
	CLEANUP_FREE char *path = xasprintf("%s.%s", m->files, suffix);

	return file_write(path, buf_str(text), text->len, 0600, e);
}

/* Write a machine's ssh_config. ssh uses an option's first value, so ours precede the user's. */
static int write_config(const struct own_ssh *s, const struct machine *m, struct err *e)
{
	static const char fixed[] =
		"IgnoreUnknown *\nBatchMode yes\nLogLevel ERROR\n"
		"StrictHostKeyChecking yes\n" /* verify the keys of jump hosts too */
		"HostKeyAlias " KEYS_ALIAS "\nGlobalKnownHostsFile /dev/null\n"
		"KnownHostsCommand none\nVerifyHostKeyDNS no\nCheckHostIP no\n"
		"NoHostAuthenticationForLocalhost no\nUpdateHostKeys no\n"
		"ControlMaster auto\nControlPersist 1m\nServerAliveInterval 15\n"
		"ClearAllForwardings yes\nForwardAgent no\nForwardX11 no\n"
		"PermitLocalCommand no\nRemoteCommand none\nRequestTTY no\n"
		"ForkAfterAuthentication no\nStdinNull no\nSessionType default\n"
		"GSSAPIDelegateCredentials no\nTunnel no\nConnectTimeout 30\n";
	CLEANUP(buf_finish) struct buf text = {0};

	buf_addf(&text, "%sUser %s\nPort %d\nUserKnownHostsFile %s.keys\nControlPath %s.sock\n",
		fixed, m->at.user, m->at.port, m->files, m->files);
	if (m->via) /* avoid ProxyJump, which would apply this ssh_config to the jump host */
		buf_addf(&text, "ProxyCommand ssh -F %s.conf -W '[%%h]:%%p' -- %s\n", m->via->files,
			m->via->at.name);
	if (s->file)
		buf_addf(&text, "Include \"%s\"\n", s->file);
	else
		buf_adds(&text, "Include ~/.ssh/config\nMatch all\nInclude /etc/ssh/ssh_config\n");
	return write_file(m, "conf", &text, e);
}

int own_ssh_error(struct err *e, enum err_code code, const char *printed)
{
	const char *last = "the command failed without a message";

	for (const char *at = printed; *(at += strspn(at, " \r\n")); at += strcspn(at, "\r\n"))
		last = at;
	return err_set(e, code, "%.*s", (int)strcspn(last, "\r\n"), last);
}

/* Return the output of `ssh -G` for a host, or NULL on error. Caller frees. */
static char *settings_of(const char *file, const struct hop *to, struct err *e)
{
	CLEANUP(child_result_finish) struct child_result r = {0};
	CLEANUP(strs_finish) struct strs argv = {0};
	char *settings = NULL;

	strs_split(&argv, "/usr/bin/env ssh -TG -oIgnoreUnknown=*", ' ');
	if (file)
		strs_addf(&argv, "-F%s", file);
	if (to->user)
		strs_addf(&argv, "-l%s", to->user);
	if (to->port)
		strs_addf(&argv, "-p%d", to->port);
	strs_add(&argv, "--");
	strs_add(&argv, to->name);
	if (!child_run(&r,
		    &(struct child_spec){.argv = (const char *const *)argv.v,
			    .env = (const char *const *)environ,
			    .deadline_ms = SETTINGS_MS},
		    e)) {
		if (r.exit_status)
			own_ssh_error(e, ERR_INPUT, buf_str(&r.err));
		else
			settings = buf_take(&r.out);
	}
	return settings;
}

static int read_address(struct machine *m, struct err *e)
{
	char *port = ssh_config_value(m->settings, "port");
	long long number = 0;
	bool has_port = port && str_int(port, 1, 65535, &number);

	free(port);
	m->at.port = (int)number;
	m->at.address = ssh_config_value(m->settings, "hostname");
	m->at.user = ssh_config_value(m->settings, "user");
	if (!has_port || !m->at.address || !fleet_is_address(m->at.address))
		return err_set(
			e, ERR_INPUT, "`ssh -G %s` gives no valid address and port", m->at.name);
	if (!m->at.user || !load_is_login(m->at.user))
		return err_set(e, ERR_INPUT, "the login for %s must be " LOGIN_WANT, m->at.name);
	return 0;
}

static struct machine *find_machine(
	struct own_ssh *s, const struct hop *to, struct machine *via, int level, struct err *e);

static int read_jumps(struct own_ssh *s, struct machine *m, int level, struct err *e)
{
	CLEANUP_FREE char *jumps = ssh_config_value(m->settings, "proxyjump");
	CLEANUP(strs_finish) struct strs texts = {0};

	strs_split(&texts, jumps ? jumps : "", ',');
	for (size_t i = 0; i < texts.n; i++) {
		CLEANUP(hop_finish) struct hop hop = {0};

		if (!hop_parse(&hop, texts.v[i]))
			return err_set(e, ERR_INPUT, "ProxyJump %.80s is not [USER@]HOST[:PORT]",
				texts.v[i]);
		if (level > HOPS_MAX)
			return err_set(e, ERR_INPUT,
				"the jump hosts form a loop: check ProxyJump in your ssh_config");
		m->via = find_machine(s, &hop, m->via, level + 1, e);
		if (!m->via)
			return -1;
	}
	return 0;
}

static struct machine *find_machine(
	struct own_ssh *s, const struct hop *to, struct machine *via, int level, struct err *e)
{
	struct machine *m = xcalloc(1, sizeof *m), *same = s->first;
	bool ok;

	*m = (struct machine){
		.at.name = xstrdup(to->name), .via = via, .settings = settings_of(s->file, to, e)};
	ok = m->settings && !read_address(m, e) && (via || !read_jumps(s, m, level, e));
	m->depth = m->via ? m->via->depth + 1 : 0;
	m->files = xasprintf("%s/%zu", s->dir, s->count++);
	if (ok && m->depth > HOPS_MAX)
		ok = !err_set(e, ERR_INPUT, "the host is behind more than %d jump hosts", HOPS_MAX);
	while (same && !(same->via == m->via && str_eq(same->settings, m->settings)))
		same = same->next;
	if (!ok || same || write_config(s, m, e)) {
		machine_free(m);
		return ok ? same : NULL;
	}
	*s->end = m;
	s->end = &m->next;
	return m;
}

struct machine *own_ssh_find(
	struct own_ssh *s, const struct hop *to, struct machine *via, struct err *e)
{
	return find_machine(s, to, via, 0, e);
}

struct machine *own_ssh_machines(const struct own_ssh *s)
{
	return s->first;
}

const char *own_ssh_alias(const struct own_ssh *s, const char *name)
{
	for (size_t i = 0; i < s->aliases.n; i++)
		if (!strcasecmp(s->aliases.v[i], name))
			return s->aliases.v[i];
	return NULL;
}

const char *own_ssh_alias_at(
	const struct own_ssh *s, const char *name, const struct strs *formerly, const char *address)
{
	const char *alias = own_ssh_alias(s, name);

	for (size_t i = formerly->n; !alias && i--;) {
		const char *old = own_ssh_alias(s, formerly->v[i]);
		CLEANUP(hop_finish) struct hop to = {.name = xstrdup(old)};
		CLEANUP_FREE char *settings = old ? settings_of(s->file, &to, NULL) : NULL;
		CLEANUP_FREE char *leads_to =
			settings ? ssh_config_value(settings, "hostname") : NULL;

		alias = leads_to && str_eq(leads_to, address) ? old : NULL;
	}
	return alias;
}

void own_ssh_extras(struct buf *out, struct own_ssh *s, const struct machine *m)
{
	static const char *const keys[] = {"proxycommand", "proxyusefdpass", "addressfamily",
		"bindaddress", "bindinterface", "ciphers", "macs", "kexalgorithms",
		"hostkeyalgorithms", "pubkeyacceptedalgorithms"};
	char name[] = KEYS_ALIAS;

	if (!s->defaults)
		s->defaults = settings_of(s->file ? "/dev/null" : "/etc/ssh/ssh_config",
			&(struct hop){.name = name}, NULL);
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		CLEANUP_FREE char *value = ssh_config_value(m->settings, keys[i]);
		CLEANUP_FREE char *usual =
			ssh_config_value(s->defaults ? s->defaults : "", keys[i]);

		if (value && !str_eq(value, usual))
			buf_addf(out, "\t%s %s\n", keys[i], value);
	}
}

static void keys_in_file(struct buf *out, const char *path, const char *host, int port)
{
	CLEANUP(known_hosts_freep) struct known_hosts *known = known_hosts_new();
	CLEANUP(buf_finish) struct buf text = {0};
	glob_t found = {0};

	if (!glob(path, GLOB_TILDE, NULL, &found) &&
		!file_read(&text, found.gl_pathv[0], FILE_MAX, NULL))
		known_hosts_read(known, buf_str(&text), text.len, path, NULL);
	known_hosts_export_as(out, known, host, port, KEYS_ALIAS, KEYS_PORT);
	globfree(&found);
}

void own_ssh_known_keys(struct buf *out, const struct machine *m)
{
	CLEANUP_FREE char *own = ssh_config_value(m->settings, "userknownhostsfile");
	CLEANUP_FREE char *global = ssh_config_value(m->settings, "globalknownhostsfile");
	CLEANUP_FREE char *alias = ssh_config_value(m->settings, "hostkeyalias");
	CLEANUP(strs_finish) struct strs files = {0};

	strs_split(&files, own ? own : "", ' ');
	strs_split(&files, global ? global : "", ' ');
	for (size_t i = 0; i < files.n; i++)
		if (!str_eq(files.v[i], "none"))
			keys_in_file(out, files.v[i], alias ? alias : m->at.address,
				alias ? KEYS_PORT : m->at.port);
}

int own_ssh_trust(const struct machine *m, struct err *e)
{
	return write_file(m, "keys", &m->keys, e);
}

void own_ssh_fetched_key(struct buf *out, const struct machine *m)
{
	CLEANUP_FREE char *path = xasprintf("%s.fetched", m->files);

	keys_in_file(out, path, KEYS_ALIAS, KEYS_PORT);
}

void own_ssh_command(struct strs *argv, struct buf *input, const struct machine *m,
	enum own_ssh_mode mode, const char *script)
{
	buf_adds(input, "LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin:$PATH; export LC_ALL PATH; ");
	for (; *script; script++) {
		if (*script == '\n' || *script == '\\')
			buf_addc(input, '\\');
		buf_addc(input, *script == '\n' ? 'n' : *script);
	}
	buf_addc(input, '\n');
	if (!m) {
		strs_split(argv, "/bin/sh\n-c\n" RUN_INPUT, '\n');
		return;
	}
	strs_split(argv, "/usr/bin/env ssh -F", ' ');
	strs_addf(argv, "%s.conf", m->files);
	if (mode == OWN_SSH_ASK)
		strs_split(argv, "-oBatchMode=no -oControlPersist=yes", ' ');
	if (mode == OWN_SSH_FETCH) {
		strs_split(argv,
			"-Snone -oStrictHostKeyChecking=accept-new -oPreferredAuthentications=none",
			' ');
		strs_addf(argv, "-oUserKnownHostsFile=%s.fetched", m->files);
	}
	strs_add(argv, "--");
	strs_add(argv, m->at.name);
	strs_add(argv, "exec /bin/sh -c '" RUN_INPUT "'");
}
