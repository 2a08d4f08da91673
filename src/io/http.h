/*
 * Sends one HTTP POST and waits for the answer. The only user of libcurl, which is loaded here on
 * demand: its thirty libraries would slow down every start, and have no place in the server.
 */
#ifndef OPSDECK_IO_HTTP_H
#define OPSDECK_IO_HTTP_H

#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"

struct http_request {
	char *url;
	struct strs headers; /* each header is "Name: value" */
	char *body;
};

struct http_answer {
	long status;
	int64_t retry_after_s; /* the Retry-After header, rounded up; 0 if absent */
};

/* Send a POST: check the certificate, follow no redirect, give up after 10 s. ERR_UNREACHABLE if a
 * retry may work. Errors contain no part of the URL or of the answer. */
int http_post(struct http_answer *out, const struct http_request *r, struct err *e) WARN_UNUSED;
void http_request_finish(struct http_request *r);

#endif
