/* Send one request to a host's runner, and validate the beginning of the runner's answer. */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_REQUEST_H
#define OPSDECK_SERVER_CHANGE_APPLY_REQUEST_H

#include "base/codec/redact/redact.h"
#include "model/fleet/check.h"
#include "model/proposal/proposal.h"
#include "model/proposal/target.h"
#include "io/transport.h"

struct aside;
struct clock;
struct loop;
struct refs;

/* A plan, and what is needed to carry it out. All borrowed. */
struct apply_env {
	struct loop *loop;
	const struct clock *clock;
	struct transport *const *transports; /* the ways to reach hosts, by enum transport_type */
	const struct fleet *fleet;
	const struct catalogue *catalogue;
	const struct refs *refs; /* the references, which decide whether a file is private */
	const char *state;	 /* the server's state directory */
	const struct proposal *plan;
	const struct strmap *secrets;	 /* values of the secrets that steps need; may be NULL */
	struct redact redact;		 /* hides secrets in all output of the hosts */
	struct strs *refused;		 /* gets HOST:OBJECT of each refused step; may be NULL */
	const struct decision *decision; /* the approval; may be NULL */
	bool for_operator;		 /* true on an operator's behalf; see file_find_secrets */
	bool is_reviewed;		 /* true if the text for a review is not needed */
	struct aside *aside;		 /* for work on long texts; may be NULL */
};

struct runner_request {
	const struct host *host;
	enum identity identity;
	const char *text;      /* the request, without the leading protocol version */
	const char *permit;    /* hash of a job to permit before the request is sent; or NULL */
	bool new_login, aside; /* connection options; see struct transport_spec */
	int64_t wait_ms;       /* how long the runner may take */
	/* See struct transport_spec. With `in_socket`, the request must be the first thing in it.
	 */
	const int *in_socket, *out_socket;
	bool waits_its_turn; /* see struct transport_spec */
};

/* Send a request to the runner. `fn` is called with the result, as for any transport run. */
struct transport_run *runner_send(const struct apply_env *env, const struct runner_request *r,
	transport_done_fn *fn, void *arg);
/*
 * Append the lines that the runner printed, even after a failure. ERR_INPUT if the runner refused
 * the request, and ERR_MISSING if the runner never started. After any other error, the effect on
 * the host is unknown. The error message is redacted.
 */
int runner_answer(struct strs *lines, const struct host *h, const struct transport_result *r,
	struct err *e) WARN_UNUSED;
/* If the error from runner_answer is a refusal by one of these facts, give it that fact's wording.
 */
void runner_word_refusal(
	struct err *e, const struct transport_result *r, const struct step_facts *declared);

#endif
