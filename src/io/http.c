#include "config.h"

#include "io/http.h"

#include <dlfcn.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <curl/curl.h>

#include "base/mem.h"

#define LIBRARY "libcurl.so.4"
#define TIMEOUT_S 10L

struct curl {
	CURL *(*easy_init)(void);
	CURLcode (*easy_setopt)(CURL *, CURLoption, ...);
	CURLcode (*easy_perform)(CURL *);
	CURLcode (*easy_getinfo)(CURL *, CURLINFO, ...);
	const char *(*easy_strerror)(CURLcode);
	void (*easy_cleanup)(CURL *);
};

static int load_libcurl(struct curl *c, struct err *e)
{
	void *library = dlopen(LIBRARY, RTLD_LAZY);

#define FIND(name) (c->name = dlsym(library, "curl_" #name))
	if (library && FIND(easy_init) && FIND(easy_setopt) && FIND(easy_perform) &&
		FIND(easy_getinfo) && FIND(easy_strerror) && FIND(easy_cleanup))
		return 0;
#undef FIND
	err_set(e, ERR_UNREACHABLE, "cannot load " LIBRARY ": install libcurl4");
	return -1;
}

static size_t on_body(char *p, size_t size, size_t n, void *arg)
{
	(void)p;
	(void)arg;
	return size * n;
}

/* Parse the Retry-After header here, because libcurl's parser drops fractions of a second. */
static size_t on_header(char *p, size_t size, size_t n, void *arg)
{
	static const char name[] = "retry-after:";
	struct http_answer *out = arg;
	CLEANUP_FREE char *line = xmemdup(p, size * n);

	if (!strncasecmp(line, name, strlen(name))) {
		double seconds = strtod(line + strlen(name), NULL);

		if (seconds > 0 && seconds < INT32_MAX)
			out->retry_after_s = (int64_t)ceil(seconds);
	}
	return size * n;
}

static CURLcode perform_request(
	struct http_answer *out, const struct curl *c, CURL *h, const struct http_request *r)
{
	CLEANUP_FREE struct curl_slist *headers = xcalloc(r->headers.n + 1, sizeof *headers);
	char no_expect[] = "Expect:";
	curl_off_t wait_s = 0;
	CURLcode rc;

	for (size_t i = 0; i < r->headers.n; i++)
		headers[i] = (struct curl_slist){.data = r->headers.v[i], .next = &headers[i + 1]};
	headers[r->headers.n].data = no_expect;
	c->easy_setopt(h, CURLOPT_URL, r->url);
	c->easy_setopt(h, CURLOPT_HTTPHEADER, headers);
	c->easy_setopt(h, CURLOPT_POSTFIELDS, r->body ? r->body : "");
	c->easy_setopt(h, CURLOPT_USERAGENT, PACKAGE_NAME "/" PACKAGE_VERSION);
	c->easy_setopt(h, CURLOPT_TIMEOUT, TIMEOUT_S);
	c->easy_setopt(h, CURLOPT_WRITEFUNCTION, on_body);
	c->easy_setopt(h, CURLOPT_HEADERFUNCTION, on_header);
	c->easy_setopt(h, CURLOPT_HEADERDATA, out);
	rc = c->easy_perform(h);
	c->easy_getinfo(h, CURLINFO_RESPONSE_CODE, &out->status);
	c->easy_getinfo(h, CURLINFO_RETRY_AFTER, &wait_s);
	if (!out->retry_after_s && wait_s > 0)
		out->retry_after_s = wait_s;
	return rc;
}

int http_post(struct http_answer *out, const struct http_request *r, struct err *e)
{
	struct curl c;
	CURLcode rc;
	CURL *h;

	*out = (struct http_answer){0};
	if (load_libcurl(&c, e))
		return -1;
	h = c.easy_init();
	rc = h ? perform_request(out, &c, h, r) : CURLE_FAILED_INIT;
	c.easy_cleanup(h);
	if (rc == CURLE_OK)
		return 0;
	return err_set(e, rc == CURLE_URL_MALFORMAT ? ERR_INPUT : ERR_UNREACHABLE, "%s",
		c.easy_strerror(rc));
}

void http_request_finish(struct http_request *r)
{
	free(r->url);
	free(r->body);
	strs_finish(&r->headers);
	*r = (struct http_request){0};
}
