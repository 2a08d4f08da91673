#include "config.h"

#include "model/fleet/as_root.h"

#include <ctype.h>
#include <fnmatch.h>
#include <string.h>
#include <strings.h>

#include "base/file.h"
#include "base/mem.h"
#include "model/fleet/host.h"

/* ---- paths ---- */

enum path_class { DECIDES_LOGINS, DECIDES_RIGHTS, ROOT_RUNS_IT, ALL_LOAD_IT, CONTAINERS };

static const char *const path_reasons[] = {
	[DECIDES_LOGINS] = "it decides who may log in or use sudo",
	[DECIDES_RIGHTS] = "it decides who has which rights",
	[ROOT_RUNS_IT] = "root runs what it says",
	[ALL_LOAD_IT] = "programs of root load it",
	[CONTAINERS] = "containers can be given the host's files",
};

/* fnmatch(3) patterns with FNM_PATHNAME, for the path or a folder above it. One without a slash is
 * for a name anywhere. */
static const struct {
	const char *pattern;
	enum path_class class;
} paths[] = {
	{"/etc/sudoers*", DECIDES_LOGINS},
	{"/etc/sudo*.conf", DECIDES_LOGINS},
	{"/etc/doas.conf", DECIDES_LOGINS},
	{"/etc/ssh", DECIDES_LOGINS},
	{"/etc/pam*", DECIDES_LOGINS},
	{".ssh", DECIDES_LOGINS},
	{"authorized_keys*", DECIDES_LOGINS},
	{"/etc/passwd*", DECIDES_RIGHTS},
	{"/etc/shadow*", DECIDES_RIGHTS},
	{"/etc/group*", DECIDES_RIGHTS},
	{"/etc/gshadow*", DECIDES_RIGHTS},
	{"/etc/sub[ug]id*", DECIDES_RIGHTS},
	{"/etc/security", DECIDES_RIGHTS},
	{"/etc/nsswitch.conf", DECIDES_RIGHTS},
	{"/etc/polkit-1", DECIDES_RIGHTS},
	{"/etc/dbus-1", DECIDES_RIGHTS},
	{"/etc/fstab", DECIDES_RIGHTS},
	{"/etc/crypttab", ROOT_RUNS_IT},
	{"/etc/cron*", ROOT_RUNS_IT},
	{"/etc/anacrontab", ROOT_RUNS_IT},
	{"/var/spool/cron", ROOT_RUNS_IT},
	{"/var/spool/at", ROOT_RUNS_IT},
	{"/etc/systemd", ROOT_RUNS_IT},
	{"/run/systemd", ROOT_RUNS_IT},
	{"/etc/init*", ROOT_RUNS_IT},
	{"/etc/rc*", ROOT_RUNS_IT},
	{"/etc/default", ROOT_RUNS_IT},
	{"/etc/apt", ROOT_RUNS_IT},
	{"/etc/dpkg", ROOT_RUNS_IT},
	{"/etc/yum*", ROOT_RUNS_IT},
	{"/etc/dnf", ROOT_RUNS_IT},
	{"/etc/alternatives", ROOT_RUNS_IT},
	{"/etc/udev", ROOT_RUNS_IT},
	{"/etc/mod*", ROOT_RUNS_IT},
	{"/etc/sysctl*", ROOT_RUNS_IT},
	{"/etc/binfmt.d", ROOT_RUNS_IT},
	{"/etc/tmpfiles.d", ROOT_RUNS_IT},
	{"/etc/logrotate*", ROOT_RUNS_IT},
	{"/etc/rsyslog*", ROOT_RUNS_IT},
	{"/etc/network*", ROOT_RUNS_IT},
	{"/etc/NetworkManager", ROOT_RUNS_IT},
	{"/etc/dhcp*", ROOT_RUNS_IT},
	{"/etc/ppp", ROOT_RUNS_IT},
	{"/etc/if*", ROOT_RUNS_IT},
	{"/etc/wireguard", ROOT_RUNS_IT},
	{"/etc/openvpn", ROOT_RUNS_IT},
	{"/etc/snmp", ROOT_RUNS_IT},
	{"/etc/nginx", ROOT_RUNS_IT},
	{"/etc/nftables*", ROOT_RUNS_IT},
	{"/etc/kernel", ROOT_RUNS_IT},
	{"/etc/grub.d", ROOT_RUNS_IT},
	{"/etc/needrestart", ROOT_RUNS_IT},
	{"/etc/update-motd.d", ROOT_RUNS_IT},
	{"/etc/letsencrypt/renewal*", ROOT_RUNS_IT},
	{"/boot", ROOT_RUNS_IT},
	{"/root", ROOT_RUNS_IT},
	{"/home/*/.*", ROOT_RUNS_IT},
	{"/home/*/bin", ROOT_RUNS_IT},
	{".*profile", ROOT_RUNS_IT},
	{".*login", ROOT_RUNS_IT},
	{".*shrc", ROOT_RUNS_IT},
	{".*shenv", ROOT_RUNS_IT},
	{"/etc/ld.so*", ALL_LOAD_IT},
	{"/etc/profile*", ALL_LOAD_IT},
	{"/etc/environment*", ALL_LOAD_IT},
	{"/etc/bash*", ALL_LOAD_IT},
	{"/etc/zsh*", ALL_LOAD_IT},
	{"/etc/ssl/openssl.cnf", ALL_LOAD_IT},
	{"/bin", ALL_LOAD_IT},
	{"/sbin", ALL_LOAD_IT},
	{"/lib*", ALL_LOAD_IT},
	{"/usr/*bin", ALL_LOAD_IT},
	{"/usr/lib*", ALL_LOAD_IT},
	{"/usr/local/*bin", ALL_LOAD_IT},
	{"/usr/local/lib*", ALL_LOAD_IT},
	{"/opt/*/*bin", ALL_LOAD_IT},
	{"/opt/*/lib*", ALL_LOAD_IT},
	{"/proc", ALL_LOAD_IT},
	{"/sys", ALL_LOAD_IT},
	{"/dev", ALL_LOAD_IT},
	{"/etc/docker", CONTAINERS},
	{"/etc/containerd", CONTAINERS},
	{"/etc/containers", CONTAINERS},
	{"/etc/kubernetes", CONTAINERS},
	{"/var/lib/docker", CONTAINERS},
	{"/var/lib/containers", CONTAINERS},
	{"docker-compose*.y*ml", CONTAINERS},
	{"compose*.y*ml", CONTAINERS},
};

/* `path` is cut after a component. */
static int find_path(const char *path)
{
	const char *name = path_base(path);

	for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
		bool anywhere = *paths[i].pattern != '/';

		if (!fnmatch(paths[i].pattern, anywhere ? name : path, FNM_PATHNAME))
			return (int)paths[i].class;
	}
	return -1;
}

/* The class of the path or of the first folder above it that has one; -1 for none. */
static int class_of(const char *path)
{
	CLEANUP_FREE char *copy = xstrdup(path);
	int found = -1;

	for (char *end = copy; found < 0 && *end;) {
		char kept;

		end += 1 + strcspn(end + 1, "/");
		kept = *end;
		*end = '\0';
		found = find_path(copy);
		*end = kept;
	}
	return found;
}

const char *as_root_path(const char *path)
{
	int class = path ? class_of(path) : -1;

	return class < 0 ? NULL : path_reasons[class];
}

/* A * also matches slashes. So near the top of a home, it can cover the keys and start-up files,
 * and in a package of /opt the programs. `start` is what stands before the first *. */
static bool reaches_programs(const char *start)
{
	static const char *const tops[] = {"/home/", "/opt/"};

	for (size_t i = 0; i < sizeof tops / sizeof *tops; i++)
		if (str_starts(tops[i], start) ||
			(str_starts(start, tops[i]) &&
				strchr(start + strlen(tops[i]), '/') ==
					strrchr(start + strlen(tops[i]), '/')))
			return true;
	return false;
}

/* No list can name all the files that root obeys, so the system's folders are presumed to hold
 * them. */
static bool is_systems(const char *pattern)
{
	static const char *const tops[] = {"/etc/", "/usr/", "/var/", "/run/"};
	static const char *const plain[] = {"/etc/motd", "/etc/issue", "/etc/issue.net",
		"/etc/hosts", "/etc/hostname", "/etc/resolv.conf", "/etc/timezone", "/var/www/*",
		"/var/tmp/*"};

	for (size_t i = 0; i < sizeof plain / sizeof *plain; i++)
		if (!fnmatch(plain[i], pattern, 0))
			return false;
	for (size_t i = 0; i < sizeof tops / sizeof *tops; i++)
		if (str_starts(pattern, tops[i]))
			return true;
	return false;
}

const char *as_root_pattern(const char *pattern)
{
	size_t fixed = strcspn(pattern, "*");
	CLEANUP_FREE char *start = xstrndup(pattern, fixed);
	const char *why = *pattern == '/' ? as_root_path(pattern) : NULL;

	for (size_t i = 0; !why && pattern[fixed] && i < sizeof paths / sizeof *paths; i++)
		if (str_starts(paths[i].pattern, start))
			why = path_reasons[paths[i].class];
	if (!why && (is_systems(pattern) || (pattern[fixed] && reaches_programs(start))))
		return "root, or somebody who can become root, may run or obey it";
	return why;
}

bool decides_logins(const char *path)
{
	return path && class_of(path) == DECIDES_LOGINS;
}

bool names_logins(const char *name)
{
	static const char *const words[] = {"sudo", "sudoers", "doas", "ssh", "sshd", "openssh",
		"dropbear", "authorized", "pam", "login", "logind", "nologin", "securetty",
		"shells", "sssd", "ldap", "nslcd", "nscd", "krb", "winbind", "polkit", "dbus",
		"getty"};

	while (*name) {
		size_t n = 0;

		while (isalpha((unsigned char)name[n]))
			n++;
		for (size_t i = 0; i < sizeof words / sizeof *words; i++)
			if (n == strlen(words[i]) && !strncasecmp(name, words[i], n))
				return true;
		name += n ? n : 1;
	}
	return false;
}

const char *never_automatic(const char *object)
{
	static const char *const ours[] = {"opsdeck*", "/etc/opsdeck*", "/var/lib/opsdeck*",
		"/home/opsdeck*", "/usr/*/opsdeck/*", "*.git/*", "*/policy.yml", "*/fleet.yml",
		"*/check.yml"};

	for (const char *p = object; *p; p++)
		if (!isalnum((unsigned char)*p) && !strchr("/._-+@", *p))
			return "its name is a pattern, or has unusual characters";
	if (*object == '/' ? !path_is_clean_absolute(object) : !str_ends(object, ".service"))
		return "it is neither a plain path on a host nor a service";
	if (names_logins(object) || str_starts(object, "/etc/hosts."))
		return path_reasons[DECIDES_LOGINS];
	for (size_t i = 0; i < sizeof ours / sizeof *ours; i++)
		if (!fnmatch(ours[i], object, 0))
			return "it may decide what opsdeck does";
	return *object == '/' ? as_root_path(object) : NULL;
}

/* ---- units ---- */

const char as_root_container[] =
	"for any account that can replace a folder that a container mounts";

const char *as_root_unit(const char *pattern)
{
	static const char *const shells[] = {
		"debug-shell.service", "emergency.service", "rescue.service"};
	static const char *const engines[] = {"docker.service", "docker.socket",
		"snap.docker.dockerd.service", "containerd.service", "podman.service",
		"podman-restart.service", "crio.service", "k3s.service", "kubelet.service",
		"lxc.service", "lxd.service", "incus.service"};

	for (size_t i = 0; i < sizeof shells / sizeof *shells; i++)
		if (*pattern == '*' || !fnmatch(pattern, shells[i], 0))
			return "some units open a shell, or guard the host";
	for (size_t i = 0; i < sizeof engines / sizeof *engines; i++)
		if (!fnmatch(pattern, engines[i], 0))
			return as_root_container;
	return NULL;
}

/* ---- programs ---- */

enum program_class {
	RUNS_ARGUMENTS, /* runs what its arguments say */
	HAS_SHELL,	/* its user can start a shell from it */
	FREE_ARGUMENTS, /* harmless with fixed arguments; with others it reads or writes any file */
	PROGRAM_CLASS_COUNT
};

static const char *const programs[PROGRAM_CLASS_COUNT][100] = {
	[RUNS_ARGUMENTS] = {"sh", "bash", "dash", "zsh", "ksh", "fish", "ash", "rbash", "mksh",
		"csh", "tcsh", "busybox", "env", "xargs", "sudo", "su", "doas", "runuser",
		"setpriv", "ssh", "nsenter", "chroot", "unshare", "nohup", "timeout", "nice",
		"ionice", "setsid", "script", "watch", "find", "perl", "ruby", "irb", "lua", "node",
		"php", "tclsh", "expect", "vi", "vim", "view", "rvim", "ed", "ex", "less",
		"systemd-run", "at", "batch", "flock", "stdbuf", "chrt", "taskset", "prlimit",
		"setarch", "pkexec", "strace", "ltrace", "gdb", "parallel", "start-stop-daemon",
		"screen", "tmux", "socat", "crontab", "systemd-nspawn", "lxc-attach", "machinectl",
		"ld.so", "nmap", "opsdeck-as"},
	[HAS_SHELL] = {"nano", "pico", "emacs", "more", "most", "man", "visudo", "vipw", "vigr",
		"ftp", "sftp", "mysql", "mariadb", "psql", "sqlite3", "make", "iftop", "top",
		"htop"},
	[FREE_ARGUMENTS] = {"git", "tar", "zip", "unzip", "rsync", "scp", "tee", "dd", "cp", "mv",
		"chmod", "chown", "chgrp", "setfacl", "setcap", "ln", "mount", "install", "docker",
		"podman", "nerdctl", "ctr", "lxc", "kubectl", "systemctl", "journalctl", "apt",
		"apt-get", "dpkg", "yum", "dnf", "rpm", "pip", "pip3", "gem", "npm", "snap",
		"passwd", "usermod", "useradd", "nc", "ncat", "wget", "curl", "sed", "base64",
		"xxd", "cat", "head", "tail", "sort", "insmod", "modprobe", "kexec", "sysctl",
		"tcpdump", "openssl", "patch", "cpio", "truncate", "rm", "update-alternatives"},
};

static int class_of_program(const char *name)
{
	for (int class = 0; class < PROGRAM_CLASS_COUNT; class ++)
		for (const char *const *p = programs[class]; *p; p++)
			if (str_eq(*p, name))
				return class;
	return str_starts(name, "python") || str_ends(name, "awk") || str_starts(name, "ld-linux")
		       ? RUNS_ARGUMENTS
		       : -1;
}

bool runs_its_arguments(const char *program)
{
	return class_of_program(path_base(program)) == RUNS_ARGUMENTS;
}

/* ---- commands ---- */

static bool is_one_of(const char *s, const char *const *list)
{
	while (*list && !str_eq(s, *list))
		list++;
	return *list != NULL;
}

/* Commands of FREE_ARGUMENTS programs that are harmless if no argument is a path. The first
 * argument must be one of these, so that no option can hide the verb. */
static const struct {
	const char *program, *verbs[16];
} harmless[] = {
	{"systemctl", {"start", "restart", "try-restart", "reload", "reload-or-restart",
			      "daemon-reload", "reset-failed", "status", "show", "is-active",
			      "is-enabled", "is-failed", "list-units", "list-timers"}},
	{"journalctl", {"-u"}},
	{"docker", {"start", "restart", "ps", "logs", "inspect", "images", "version"}},
	{"podman", {"start", "restart", "ps", "logs", "inspect", "images", "version"}},
};

static bool is_harmless(const struct strs *argv)
{
	const char *program = path_base(argv->v[0]);

	for (size_t i = 1; i < argv->n; i++)
		if (strchr(argv->v[i], '/'))
			return false;
	for (size_t i = 0; argv->n > 1 && i < sizeof harmless / sizeof *harmless; i++)
		if (str_eq(program, harmless[i].program))
			return is_one_of(argv->v[1], harmless[i].verbs);
	return false;
}

/* These only read their arguments, and run nothing that stands in a file. */
static bool only_reads(const char *program)
{
	static const char *const names[] = {"cat", "head", "tail", "ls", "stat", "test", "[", "du",
		"df", "grep", "wc", "cmp", "diff", "readlink", "sha256sum", "md5sum", "echo", NULL};

	return is_one_of(program, names);
}

/* True if only root can change the file. Others can hide behind a path with "..". */
static bool is_roots_file(const char *path)
{
	static const char *const folders[] = {"/bin/", "/sbin/", "/lib/", "/usr/", "/etc/"};

	if (!path_is_clean_absolute(path))
		return false;
	for (size_t i = 0; i < sizeof folders / sizeof *folders; i++)
		if (str_starts(path, folders[i]))
			return true;
	return str_starts(path, "/dev/") && !strchr(path + strlen("/dev/"), '/');
}

/* Whether each path in the argument is a file of root: "/etc/a", "-c/etc/a", "--a=/etc/a:/etc/b".
 * The slash in "tank/data" begins none. */
static bool names_roots_files(const char *arg)
{
	bool option = *arg == '-';

	for (const char *s = strchr(arg, '/'); s; s = strchr(s + 1, '/')) {
		bool begins = s == arg || option ||
			      !(isalnum((unsigned char)s[-1]) || strchr("-_.@", s[-1]));

		option = false;
		if (begins && !is_roots_file(s))
			return false;
	}
	return !strstr(arg, "..");
}

static const char *risky_program(const char *program)
{
	static const char *const loaders[] = {"mount", "umount", "insmod", "modprobe", "kexec",
		"sysctl", "ldconfig", "losetup", "cryptsetup", NULL};
	static const char *const accounts[] = {"passwd", "chpasswd", "usermod", "useradd",
		"adduser", "groupadd", "gpasswd", "newusers", "visudo", "chsh", NULL};

	if (class_of_program(program) == RUNS_ARGUMENTS)
		return "it runs other programs";
	if (class_of_program(program) == HAS_SHELL)
		return "it can start a shell";
	if (is_one_of(program, loaders))
		return "it changes what the kernel runs or mounts";
	return is_one_of(program, accounts) ? "it changes who has which rights" : NULL;
}

const char *as_root_command(const struct strs *argv)
{
	const char *program = argv->n ? path_base(argv->v[0]) : "";
	const char *why = risky_program(program);

	if (why || !argv->n)
		return why;
	if (!is_roots_file(argv->v[0]))
		return "the program is outside the system's folders";
	if (only_reads(program) || is_harmless(argv))
		return NULL;
	if (class_of_program(program) == FREE_ARGUMENTS)
		return "its arguments can make it change any file or run any program";
	for (size_t i = 1; i < argv->n; i++)
		if (!names_roots_files(argv->v[i]))
			return "others than root may change a file that it is given";
	return NULL;
}

/* ---- sudoers rules ---- */

static bool is_pattern(const char *s)
{
	if (*s == '^')
		return true;
	for (; *s; s++) {
		if (*s == '\\' && s[1])
			s++;
		else if (strchr("*?[", *s))
			return true;
	}
	return false;
}

/* Judge "opsdeck-as ACCOUNT PROGRAM ..." like a rule for that program with fixed arguments. */
static int class_of_rule(const char *path, const char *args)
{
	CLEANUP(strs_finish) struct strs words = {0};

	if (args && str_eq(path_base(path), "opsdeck-as"))
		strs_split(&words, args, ' ');
	return class_of_program(path_base(words.n > 1 ? words.v[1] : path));
}

const char *as_root_rule(const char *path, const char *args)
{
	int class;

	if (str_eq(path, "ALL") && !args)
		return "it allows everything";
	if (*path != '/' && *path != '^')
		return str_eq(path, "sudoedit") ? "an editor can start a shell" : NULL;
	if (str_ends(path, "/"))
		return "it allows every program in a folder";
	if (is_pattern(path))
		return "a pattern stands for many programs";
	if (args && is_pattern(args))
		return "a pattern in the arguments also matches blanks and ..";
	class = class_of_rule(path, args);
	if (class == RUNS_ARGUMENTS || class == HAS_SHELL)
		return "the program can start a shell";
	return class == FREE_ARGUMENTS && !args ? "with free arguments it can overwrite any file"
						: NULL;
}

bool group_leads_to_root(const char *group)
{
	static const char *const names[] = {
		"sudo", "wheel", "admin", "docker", "lxd", "incus-admin", "libvirt", "disk"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (str_eq(group, names[i]))
			return true;
	return false;
}

bool sudo_word_ok(const char *word)
{
	/* Globs, comments, quotes, regular expressions, negation. */
	static const char specials[] = "*?[]!\\\"'`$&;|<>(){}#~^";

	if (!*word)
		return false;
	for (; *word; word++) {
		if (*word <= ' ' || *word > '~' || strchr(specials, *word))
			return false;
	}
	return true;
}

/* ---- files of the ops repo ---- */

static bool is_below(const char *path, const char *folder)
{
	size_t n = strlen(folder);

	return path && strncmp(path, folder, n) == 0 && (path[n] == '/' || path[n] == '\0');
}

/* A reference is refs/HOST/CHECK, or for a tree refs/HOST/CHECK/PATH and MANIFEST. What it says can
 * be put on the host with a milder approval, so it needs that of the host's file itself. */
const char *as_root_reference(const char *path)
{
	const char *check, *file;

	if (str_eq(path, "policy.yml") || str_eq(path, "fleet.yml") || is_below(path, "checks") ||
		is_below(path, "steps") || is_below(path, "boundary"))
		return "it changes opsdeck's own rules";
	if (str_eq(path, "notify.yml") || str_eq(path, "waivers.yml") ||
		str_eq(path, "maintenance.yml"))
		return "it can silence an alarm";
	if (!path || !str_starts(path, "refs/"))
		return NULL;
	if (str_ends(path, ".except.yml") || str_ends(path, WATCH_LIST))
		return "it can hide drift";
	check = strchr(path + strlen("refs/"), '/');
	if (!check)
		return NULL;
	if (is_below(check + 1, "sudoers"))
		return "it changes a sudoers reference";
	file = strchr(check + 1, '/');
	if (str_eq(file, "/MANIFEST"))
		return "it decides who may write to the host's files";
	return as_root_path(file);
}
