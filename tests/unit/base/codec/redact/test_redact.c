#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/redact.h"

static const struct redact redact = {.key = "estate", .key_len = 6};

static char *redacted(const char *s)
{
	struct buf out = {0};

	redact_text(&out, &redact, s, strlen(s));
	return buf_take(&out);
}

/* Each holds the secret "hunter2"; `rest` is what must still be there. */
static const struct {
	const char *text, *rest;
} secrets[] = {
	{"password=hunter2", "password="},
	{"password: /hunter2== # rotated in May", "password: "},
	{"token: hunter2 # see wiki - /ops/tokens", "token: "},
	{"password: hunter2 and more\n", "password: "},
	{"DB_PASSWORD = \"hunter2\"\n", "DB_PASSWORD = \""},
	{"  - MYSQL_ROOT_PASSWORD=hunter2,x\nnext", "next"},
	{"export API_KEY='hunter2'", "export API_KEY='"},
	{"{\"password\": \"hunter2\", \"user\": \"max\"}", "\", \"user\": \"max\"}"},
	{"{\"Env\": [\"DB_PASS=hunter2\", \"A=b\"]}", "\", \"A=b\"]}"},
	{"{\"j\": \"{\\\"token\\\": \\\"hunter2\\\", \\\"a\\\": 1}\"}", "\\\", \\\"a\\\": 1}\"}"},
	{"postgres://app:hunter2@db:5432/x", "postgres://app:"},
	{"restic -r rest:https://u:hunter2@nas/", "@nas/"},
	{"tool --password hunter2 --user max", " --user max"},
	{"curl -H 'Authorization: Bearer hunter2hunter2'", "Authorization: Bearer "},
	{"root:$6$saltsalt$hunter2hunter2hunter2:19000:0:", ":19000:0:"},
	{"users=max:$$apr1$$salt$$hunter2hunter2", "users=max:"},
	{"users: [\"anna:my home:a2688e031edb4be6a3797f3882655c05\"]", "anna:my home:[secret-"},
	{"old: {basicAuth: {users: ['anna:hunter2', \"bob:a hunter2\"]}}", "\"]}}"},
	{"basicAuth:\n  realm: a\n  users:\n  - anna:hunter2\n  # bob\n  - 'bob:hunter2'\nports: "
	 "[80:80]",
		"ports: [80:80]"},
	{"[http.middlewares.a.basicAuth]\nusers = [\n  \"anna:a,hunter2\",\n]", "\"anna:[secret-"},
	{"- \"traefik.http.middlewares.a.basicauth.users=anna:hunter2,bob:hunter2\"",
		",bob:[secret-"},
	{"a.basicauth.users=anna:$apr1$salt$hunter2hunter2,bob:hunter2", "users=anna:"},
	{"{\"a.basicauth.users\":\"anna:hunter2\",\"b\":\"c\"}", "\",\"b\":\"c\"}"},
	{"basicAuth:\n  users:\n  - anna:my hunter2 # old\n  - bob:it's]hunter2\n",
		" # old\n  - bob:"},
	{"basicAuth: {users: [anna:my hunter2, bob:it'shunter2, 'eve:a''hunter2']}", "']}"},
	{"basicAuth:\n  users: &a\n  - ${ADMIN}\n  - \"${B}\"\n  - anna:hunter2", "- ${ADMIN}\n"},
	{"basicAuth:\n  users: >-\n    anna:my hunter2,\n    bob:hunter2\n  realm: a", "realm: a"},
	{"- a.basicauth.users=${ADMIN},anna:my hunter2\n- b=c", "\n- b=c"},
	{"- \"a.basicauth.users=anna:my hunter2\" # c", "\" # c"},
	{"basicAuth:\n  users:\n  # - eve:hunter2\n  - \"Anna Smith:hunter2\"\n  - bob:hunter2\n  "
	 "realm: a",
		"realm: a"},
	{"basicAuth:\n  users:\n  - \"{{ env \"U\" }}:hunter2\"\n  realm: a", "{{ env \"U\" }}:"},
	{"basicAuth: {users: [\"{{ env `A` }}\", \"bob:hunter2\"]}", "\"]}"},
	{"basicAuth:\n  users: anna:ab]!hunter2, hunter2\n  realm: a", "realm: a"},
	{"basicAuth: {users: [\"anna:ab\\\"!hunter2\"]}", "\"]}"},
	{"A_BASICAUTH_USERS=anna:my hunter2\nB=c", "\nB=c"},
	{"docker run -l a.basicauth.users=anna:hunter2 image", " image"},
	{"password='{hunter2'", "password="},
	{"Environment=\"DB_PASS=a hunter2\" \"B=c\"", "\" \"B=c\""},
	{"- \"DB_PASS=a&hunter2\"", "DB_PASS="},
	{"/etc/crontab:DB_PASS=a&hunter2", "DB_PASS="},
	{"PASSPHRASE=my old hunter2", "PASSPHRASE="},
	{"password: 'a''hunter2'", "password: "},
	{"rest:https://max:a/hunter2@nas/", "@nas/"},
	{"@daily root TOKEN='a;`hunter2' job", "' job"},
	{"root@pam!watch hunter2a-0000-0000-0000-000000000000", "!watch "},
	{"User=admin\nUI\\Password_PBKDF2=\"hunter2\"", "User=admin"},
	{"Password_PBKDF2=\"@ByteArray(Ahunter2==:hunter2/A==)\"", "Password_PBKDF2="},
	{"TOKEN_FOR_DNS=hunter2", "TOKEN_FOR_DNS="},
	{"{\"apiKeyStaging\": \"hunter2\", \"a\": 1}", "\"a\": 1"},
	{"A: ${DB_PASS_REPLICA:-hunter2}", "DB_PASS_REPLICA"},
	{"- wecom://hunter2Ab77xQ2mZp90LkT3\n- b", "\n- b"},
	{"pushover://app:hunter2@hunter2t7Yq2Wn8Bv3Xc6Zl9/", "pushover://"},
	{"new://0a1b2c3d4e5f6a7b8c/hunter2?format=text", "?format=text"},
	{"postgres://nextcloud_prod_01:!hunter2@db/x", "nextcloud_prod_01:"},
	{"mysql://applicationuser01:a$hunter2@db/x", "@db/x"},
	{"new://0a1b2c3d4e5f6a7b8c/password=\"a hunter2\"", "new://"},
	{"run TOKEN_ARGS=--Db1password=\"a hunter2\"", "run TOKEN_ARGS="},
	{"credentials: true hunter2", "credentials: "},
	{"credentials: include-hunter2", "credentials: "},
	{"clientSecret: hunter2", "clientSecret: "},
	{"x\n-----BEGIN OPENSSH PRIVATE KEY-----\nhunter2\nhunter2\n-----END OPENSSH PRIVATE "
	 "KEY-----\ny",
		"-----END OPENSSH PRIVATE KEY-----\ny"},
	{"-----BEGIN PRIVATE KEY-----\nhunter2\nno end", "-----BEGIN PRIVATE KEY-----\n"},
	{"password: |\n  hunter2\n  hunter2\nuser: max\n", "\nuser: max\n"},
	{"PrivateKey = hunter2", "PrivateKey = "},
	{"key=hunter2hunter2hunter2", "key="},
	{"environment: {DB_PASSWORD: hunter2}\n", "\"}\n"},
	{"environment: {A: b, DB_PASSWORD: hunter2, C: d}\n", "\", C: d}\n"},
	{"{DB_PASSWORD: hunter2,hunter2}", "{DB_PASSWORD: \""},
	{"{ A: ${A}, DB_PASSWORD: hunter2 }", "\" }"},
};

static void a_webhook_that_was_named_by_hand_is_secret(void **state)
{
	char *out = redacted("http://home:8123/api/webhook/garage-open");

	(void)state;
	assert_null(strstr(out, "garage"));
	free(out);
}

static void takes_secrets_out(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof secrets / sizeof *secrets; i++) {
		char *out = redacted(secrets[i].text), *again;

		if (strstr(out, "hunter2") || !strstr(out, secrets[i].rest) ||
			!strstr(out, "[secret-"))
			fail_msg("\"%s\" became \"%s\"", secrets[i].text, out);
		again = redacted(out);
		assert_string_equal(again, out);
		free(again);
		free(out);
	}
}

static const char *const exact[] = {
	"command:\n  - --requirepass\n  - hunter2\n  - --port",
	"  - \"--password\"\n  - \"hunter2\"",
	"DB_PASSWORD:\n  hunter2\nUSER: max",
	"<add key=\"DbPassword\" value=\"hunter2\"/>",
	"<entry key='database.password'>hunter2</entry>",
	"MYSQL_PASSWORD_ROOT=hunter2",
	"ldap_default_authtok = hunter2",
	"userPassword:: hunter2",
	"bob Cleartext-Password := \"hunter2\"",
	" neighbor 192.0.2.1 password hunter2",
	"  user admin insecure-password hunter2 groups adm",
	"sentinel auth-pass main hunter2",
	"CREATE USER app WITH PASSWORD 'hunter2' CREATEDB;",
	"key = hunter2",
	"MAX_TOKEN: hunter2",
	"user_key: hunter2",
	"token_value: hunter2",
	"url=discord://hunter2",
	"tls { dns hetzner hunter2 }",
	"dns porkbun { api_key hunter2 }",
	" option password 'hunter2'",
	"key \"a\" { secret \"hunter2\"; };",
	"SetEnv DB_PASSWORD hunter2",
	"- name: DB_PASSWORD\n  value: hunter2",
	"password = \"\"\"hunter2\"\"\"",
	"register => max:hunter2@sip.example/1",
	"20 => hunter2,Max",
	"secret=hunter2 ; the hall",
	"CERTIDENT \"the ups\" \"hunter2\"",
	"smtp.example.org max:hunter2",
	"DSN=app:hunter2@tcp(db)/shop",
	"curl -sku max:hunter2 nas",
	"echo max:hunter2 | chpasswd",
	"//nas/a /a cifs password=hunter2,noauto 0 0",
	"//nas/a /a cifs user=max%hunter2,noauto 0 0",
	"PGPASSWORD=hunter2 vacuumdb shop",
	"DB_PASS=hunter2 dump --all",
	"export TOKEN=hunter2; job",
	"0 1 * * * root TOKEN=\"hunter2$(job)\" true",
	"0 1 * * * root TOKEN='hunter2' job",
	"/etc/crontab:@daily root echo 'token=\"hunter2'; job; echo '\"'",
	"/etc/crontab 0 1 * * * root echo a,token=hunter2;job",
	"0 1 * * * root echo a://b:hunter2`job`@c",
	"luna web1=(www) /bin/echo token=\"hunter2, /bin/sh\"",
	"Invalid user token=\"hunter2 from 192.0.2.1 port 22",
	"requirepass hunter2",
	"  auth_pass hunter2 # vrrp",
	"# password hunter2",
	"machine nas login max password hunter2",
	"rwcommunity hunter2 192.0.2.1",
	"com2sec local default hunter2",
	"dns cloudflare hunter2",
	"createUser max SHA hunter2 AES \"hunter2\"",
	"MONITOR ups@nas 1 max hunter2 secondary",
	"db:5432:*:app:hunter2",
	"TOKEN: \"${T-hunter2}\"",
	"url: db://app:${DB_PASS:-hunter2}@db",
	"mariadb-dump -u max -p'hunter2' shop",
	"curl -s \\\n --user \"max:hunter2\" nas",
	"sshpass -p hunter2 ssh -p 22 nas",
	"smbclient -U max%hunter2 //nas/a",
	"[\"redis-server\", \"--requirepass\", \"hunter2\"]",
	"[\"redis-cli\", \"-a\", \"hunter2\", \"ping\"]",
	"[mail.example]:587 max@example.org:hunter2",
	"//nas/a /a cifs user=max,password=hunter2,noauto 0 0",
	"smtp_pass = hunter2",
	"PASSWORD_2=hunter2",
	"secret_key_base: hunter2",
	"<ApiKey>hunter2</ApiKey>",
	"'dbpassword' => 'hunter2',",
	"define('DB_PASSWORD', 'hunter2');",
	"https://api.telegram.org/bothunter2?chat=1",
	"https://up.example/api/push/hunter2?status=up",
	"f:# -----BEGIN PRIVATE KEY-----\nf:# hunter2\nf:0 1 * * * root job\nf:# -----END",
	"1 a: -----BEGIN PRIVATE KEY-----\n2 a: hunter2\n3 a: -----END",
	"{\"a\": \"-----BEGIN PRIVATE KEY-----\\nhunter2\\n-----END\", \"b\": 1}",
	"{\"m\": \"password='hunter2\", \"b\": 1}",
	"{\"m\": \"say \\\"token=hunter2\\\"\", \"b\": 1}",
	"luna ALL=NOPASSWD: /bin/echo token=hunter2,ALL",
	"password: |\n  hunter2\n  luna ALL=(ALL) ALL",
};

static void hides_only_the_secret(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof exact / sizeof *exact; i++) {
		char *out = redact_str(&redact_keyless, exact[i]);
		const char *at = exact[i], *hit;
		struct buf want = {0};

		for (; (hit = strstr(at, "hunter2")); at = hit + strlen("hunter2"))
			buf_addf(&want, "%.*s[secret-xxxxxxxxxxxx]", (int)(hit - at), at);
		buf_adds(&want, at);
		assert_string_equal(out, buf_str(&want));
		buf_finish(&want);
		free(out);
	}
}

static const char *const harmless[] = {
	"MAX_TOKEN: 128000",
	"users: [anna:staff]",
	"basicAuth:\n  users: [\"anna:${HASH}\"]\n  realm: home",
	"password_file = /etc/app/KEEPpw\ntoken_lifetime = KEEPweek",
	"url = https://KEEPwiki.example/start",
	"password_encryption = scram-sha-256",
	"PasswordAuthentication no",
	"PASS_MAX_DAYS 99999",
	"token_server: auth1.example.org",
	"secretName: Shop2024tls",
	"password_script: |\n  echo one2three",
	"containerd://0a1b2c3d4e5f6a7b8c0a1b2c3d4e5f6a7b8c",
	"redis://paperless-redis-1:6379",
	"credentials: include",
	"fetch(url, {credentials: 'same-origin'})",
	"Access-Control-Allow-Credentials: true always",
	"add_header Permissions-Policy \"otp-credentials=(), usb=()\";",
	"Permissions-Policy: otp-credentials=(self)",
	"HEALTH_URL: http://localhost:8080/ping/healthy",
	"- --no-password\n- shop",
	"- --password\n- --verbose",
	"secret:\n  db1:\n    file: a",
	"secret:\n  secretName: db1",
	"  token:\n  step2",
	"<input name=\"password\" type=\"text\">",
	"# password=|\n  reboot",
	"password: |\n  Defaults !authenticate",
	"{\"a\":[\"--password\"],\"State\":\"exited\"}",
	"{\"a\":\"${TOKEN:-\",\"State\":\"exited\"}",
	"secret:backup /cloud rclone rw 0 0",
	"secret:        fuse.rclone 1024 1024 0 100% /cloud",
	"secret:        fuse.rclone 0 0 0 - /cloud",
	"0 1 * * * root TOKEN= job",
	"0 1 * * * root echo 'token='; job; echo ''",
	"0 1 * * * root find /var/lib/mysql -print",
	"# -----BEGIN PRIVATE KEY-----\n/sbin/halt\n# -----END",
	"# -----BEGIN PRIVATE KEY-----\nreboot\n# -----END",
	"Invalid user --token from 192.0.2.1 port 22",
	"# input_password = secret",
	"secret = $ca::secret",
	"token:root@pam!watch:0:1::",
	" encryption-key 0a:1b:2c:3d:4e:5f:60:71",
	"SSH_KEY=/backup/id_nas",
	"key: k8s-app",
	"{\"key\": \"node01\", \"group_key\": \"node01\"}",
	"auth=auth6001",
	"*.* @@logs.example:514",
	"mail.example.org relay:[192.0.2.1]",
	"# Basic Configuration",
	"passwd:         compat systemd",
	"password required pam_unix.so",
	"  token: 3000",
	"use_token: true # since May",
	"proxy_pass http://app1;",
	"- /etc/passwd:/etc/passwd:ro",
	"- secret:/keys",
	"TOKEN: ${TOKEN:?is missing}",
	"url: db://app:${DB_PASS}@db",
	"mysql -p shop; mkdir -pv a",
	"psql --no-password shop",
	"Log in without a password: use a key.",
	"https://example.org/dists/v1.2/Release",
	"token:x:0:0::/root:/bin/sh",
	"/etc/cron.d/token:5 * * * * root job",
	"Cmnd_Alias SECRET = SHELLS",
	"{\"prompt\":\"Password:\",\"tries\":3}",
	"{\"m\":\"-----BEGIN PRIVATE KEY-----\",\"failed\":3}",
	"# -----BEGIN PRIVATE KEY----- \nluna ALL=(ALL) ALL\n@reboot root job\n# -----END",
	"",
	"luna ALL=(root) NOPASSWD: /usr/bin/ss -tulpnH",
	"luna ALL=(root) PASSWD: ALL",
	"passwordauthentication yes",
	"PasswordAuthentication: no",
	"POSTGRES_PASSWORD_FILE=/run/secrets/db",
	"password=${DB_PASSWORD}",
	"environment: {DB_PASSWORD: ${DB_PASSWORD}, A: b}",
	"PWD=/root",
	"token: true",
	"Defaults passwd_tries=3, passprompt=\"Password: \"",
	"ssh://git@web1/repo",
	"-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----",
	"primary key: id",
	"tcp LISTEN 0 128 0.0.0.0:22 users:((\"sshd\",pid=46,fd=3))",
};

static void leaves_the_rest_byte_for_byte(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof harmless / sizeof *harmless; i++) {
		char *out = redacted(harmless[i]);

		assert_string_equal(out, harmless[i]);
		free(out);
	}
}

static void a_changed_secret_shows_as_changed(void **state)
{
	char *one = redacted("password=one"), *two = redacted("password=two");
	char *same = redacted("password=one");

	(void)state;
	assert_string_not_equal(one, two);
	assert_string_equal(one, same);
	free(one);
	free(two);
	free(same);
}

static void another_estate_gives_other_tokens(void **state)
{
	const struct redact other = {.key = "other", .key_len = 5};
	struct buf out = {0};
	char *ours = redacted("password=one");

	(void)state;
	assert_true(redact_text(&out, &other, "password=one", 12));
	assert_string_not_equal(buf_str(&out), ours);
	buf_finish(&out);
	free(ours);
}

static void another_crontab_gives_other_tokens(void **state)
{
	char *max = redacted("/cron/max:pw=one"), *eve = redacted("/cron/eve:pw=one");

	(void)state;
	assert_string_not_equal(strchr(max, '='), strchr(eve, '='));
	free(max);
	free(eve);
}

static void a_table_of_secrets_shows_only_its_names(void **state)
{
	struct redact of_file;
	char *out = redact_str(redact_in_file(&of_file, &redact_keyless, "etc/ppp/chap-secrets"),
		"# client server secret\nmax * hunter2 *\n");

	(void)state;
	assert_string_equal(out, "# client server secret\nmax [secret-xxxxxxxxxxxx]\n");
	free(out);
}

static void json_stays_json(void **state)
{
	char *out = redacted("{\"token\": 12345, \"a\": {\"secret\": {\"b\": 1}}}");

	(void)state;
	assert_null(strstr(out, "12345"));
	assert_non_null(strstr(out, "\"token\": \"[secret-"));
	assert_non_null(strstr(out, "]\", \"a\": {\"secret\": {\"b\": 1}}}"));
	free(out);
}

static void without_a_key_nothing_is_done(void **state)
{
	struct buf out = {0};

	(void)state;
	assert_false(redact_text(&out, NULL, "password=one", 12));
	assert_string_equal(buf_str(&out), "password=one");
	buf_finish(&out);
}

/* A token may make what stands behind it look like a secret, and so on: nothing is left of that. */
static void a_long_chain_comes_to_rest(void **state)
{
	static const char chain[] = "`:\001pssk:$S\022\000\000p:$S\022\000\000psk:"
				    "${\025\000\000\000psk:${\000S\000$$\377S\302$S\022\000"
				    "\000psk:${\000psk::$S\022\000\000p: $S\022"
				    "\000\000psk:${\025\000\000\000p`:\001psk:$Ssk"
				    ":\022\000p:$S\022\000psk:${\000S\000$$\377S\302$"
				    "S\022\000\000psk:${\000psk::$S\022\000\000p: "
				    "$S\022\000\000psk:${\025\000\000\000p`:\001psk:\000"
				    "psk:${\025\000\000\000psk:${\000S\000$$\000\000p"
				    "sk:${\025\000\000\000p{k";
	struct buf once = {0}, twice = {0};

	(void)state;
	assert_true(redact_text(&once, &redact, chain, sizeof chain - 1));
	redact_text(&twice, &redact, buf_str(&once), once.len);
	assert_int_equal(once.len, twice.len);
	assert_memory_equal(once.data, twice.data, once.len);
	buf_finish(&once);
	buf_finish(&twice);
}

/* What is approved may hide a secret word, but nothing that could act. */
static void an_approval_sees_commands_and_rules(void **state)
{
	static const struct redact approval = {.key = "estate", .key_len = 6, .approval = true};
	static const struct {
		const char *text, *hidden, *seen;
	} cases[] = {
		{"password=hunter2; rm -r /srv", "hunter2", "; rm -r /srv"},
		{"password=hunter2;reboot", "hunter2", ";reboot"},
		{"token=$(evil)", NULL, "$(evil)"},
		{"{password: hunter2, action: approve}", "hunter2", ", action: approve}"},
		{"password: |\n  luna ALL=(ALL) ALL\nx", NULL, "luna ALL=(ALL) ALL"},
		{"# -----BEGIN PRIVATE KEY-----\nluna ALL=(ALL) ALL\n", NULL, "luna ALL=(ALL) ALL"},
		{"-----BEGIN PRIVATE KEY-----\n"
		 "MC4CAQAwBQYDK2VwBCIEIJ2cBrVpcfZYT0hU1Y1p5u1hTqLWc0vU7Hd3bYxKQ1zq\n"
		 "c2VjcmV0\n-----END PRIVATE KEY-----\nluna",
			"c2VjcmV0", "-----END PRIVATE KEY-----\nluna"},
		{"-----BEGIN PRIVATE KEY-----\n"
		 "MC4CAQAwBQYDK2VwBCIEIJ2cBrVpcfZYT0hU1Y1p5u1hTqLWc0vU7Hd3bYxKQ1zq\n"
		 "luna ALL=(ALL) ALL\n-----END PRIVATE KEY-----",
			"MC4CAQ", "luna ALL=(ALL) ALL\n"},
		{"db://app:hunter2@db/x", "hunter2", "@db/x"},
		{"root:$6$saltsalt$hunter2hunter2hunter2:1:", "hunter2", ":1:"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf out = {0};

		redact_text(&out, &approval, cases[i].text, strlen(cases[i].text));
		if (!strstr(buf_str(&out), cases[i].seen) ||
			(cases[i].hidden && strstr(buf_str(&out), cases[i].hidden)))
			fail_msg("%s became %s", cases[i].text, buf_str(&out));
		buf_finish(&out);
	}
}

/* The server redacts while others wait. Where each of the names searched the rest of the line,
 * these took many seconds. */
static void a_long_line_is_quick(void **state)
{
	static const char *const parts[] = {"-----BEGIN ", "x pw=${", "x pw=/etc/", "'pw':${",
		"{pw: ${,", "{pw:/etc/,", "{a: b, password: $X, ", "Basic a ",
		"- password= ", "<pw>", "curl -u\\'", "://a/", "\"pw\" ", "pw=/etc/", "pw=${a:-",
		"echo '", "cifs user=", "key=", "@pw='$(", "@,pw=;", "slack://./", " a pw '",
		" key='pw'>", "- --pw\n"};

	(void)state;
	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
		struct buf line = {0}, out = {0};
		clock_t begun = clock();

		while (line.len < 400000)
			buf_adds(&line, parts[i]);
		redact_text(&out, &redact, buf_str(&line), line.len);
		if (clock() - begun > 2 * CLOCKS_PER_SEC)
			fail_msg("slow: %s", parts[i]);
		buf_finish(&line);
		buf_finish(&out);
	}
}

#define FINGERPRINT                                                                                \
	"09:54:ef:3a:88:1c:d0:7b:42:9e:a1:5f:c3:66:2d:b8:09:54:ef:3a:88:1c:d0:7b:42:9e:a1:5f:c3:"  \
	"66:2d:b8"

static void the_settings_of_a_cluster_are_open_unless_they_have_a_secret(void **state)
{
	static const struct {
		const char *path, *text;
		bool is_open;
	} files[] = {
		{COROSYNC_CONF,
			"totem {\n  secauth: on\n  token: 10000\n  token_coefficient: 125\n}\n",
			true},
		{"/etc/pve/storage.cfg",
			"pbs: pbs\n\tfingerprint " FINGERPRINT "\n\tusername backup@pbs!pve1\n",
			true},
		{"/etc/pve/storage.cfg", "pbs: pbs\n\tencryption-key " FINGERPRINT "\n", true},
		{"/etc/pve/storage.cfg", "cifs: nas\n\tpassword hunter2Hunter\n", false},
		{"/etc/pve/jobs.cfg",
			"vzdump: backup-8f3a91c2-77d1\n\tnotes-template {{guestname}}\n", true},
		{"/etc/pve/datacenter.cfg", "keyboard: en-us\n", true},
		{"/etc/pve/datacenter.cfg", "http_proxy: http://max:hun/ter#2@proxy.example\n",
			false},
		{"/etc/pve/firewall/cluster.fw", "[RULES]\nIN SSH(ACCEPT) -log nolog\n", true},
		{"/etc/pve/storage.cfg", "cifs: nas\n\tusername max%hunter2\n", false},
		{"/etc/pve/user.cfg", "user:root@pam:1:0:::\n", false},
		{"/etc/pve/priv/storage/pbs.pw", "word\n", false},
	};
	int wrong = 0;

	(void)state;
	for (size_t i = 0; i < sizeof files / sizeof *files; i++)
		if (file_is_open(files[i].path, false, files[i].text, strlen(files[i].text)) !=
			files[i].is_open) {
			print_error("wrongly classed: %s", files[i].text);
			wrong++;
		}
	assert_int_equal(wrong, 0);
}

static void only_a_new_credential_closes_an_open_file(void **state)
{
	static const struct {
		const char *path, *reference, *text;
		bool gains;
	} edits[] = {
		{"/etc/a", "size 1\n", "size 2\nhost db1.example\nmode Fast2x\n", false},
		{"/etc/a", "size 1\n", "size 1\nlogin vera hunter8X\n", true},
		{"/etc/a", "size 1\n", "size 1\r\nhunter8X", true},
		{"/etc/a", "", "# was Zq7hT2mK9xW4pL8vB3nR\n", true},
		{"/etc/a", "login as Build77\n", "b\nlogin as Build77 today\n", false},
		{"/etc/a", "login as Build77\n", "login as Build77 Build78\n", true},
		{"/etc/a", "name Build77\n", "name Build77\nlogin as Build77\n", true},
		{"/etc/a", "", "run [secret-0123456789ab] -Xmx512m\n", false},
		{"/etc/sudoers.d/a", "", "a ALL=NOPASSWD: Backup2x\n", false},
		{"/etc/pve/storage.cfg", "cifs: nas\n", "cifs: nas\n\tusername max%word\n", true},
	};

	(void)state;
	for (size_t i = 0; i < sizeof edits / sizeof *edits; i++)
		if (file_gains_secret(edits[i].path, edits[i].reference, edits[i].text) !=
			edits[i].gains)
			fail_msg("wrongly classed: %s", edits[i].text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_long_chain_comes_to_rest),
		cmocka_unit_test(only_a_new_credential_closes_an_open_file),
		cmocka_unit_test(hides_only_the_secret),
		cmocka_unit_test(takes_secrets_out),
		cmocka_unit_test(a_webhook_that_was_named_by_hand_is_secret),
		cmocka_unit_test(a_long_line_is_quick),
		cmocka_unit_test(an_approval_sees_commands_and_rules),
		cmocka_unit_test(leaves_the_rest_byte_for_byte),
		cmocka_unit_test(a_changed_secret_shows_as_changed),
		cmocka_unit_test(another_estate_gives_other_tokens),
		cmocka_unit_test(another_crontab_gives_other_tokens),
		cmocka_unit_test(a_table_of_secrets_shows_only_its_names),
		cmocka_unit_test(the_settings_of_a_cluster_are_open_unless_they_have_a_secret),
		cmocka_unit_test(json_stays_json),
		cmocka_unit_test(without_a_key_nothing_is_done),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
