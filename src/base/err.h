/*
 * Errors: a code for callers that branch and a message for people. The function that fails writes
 * the message; callers may prefix the message with context.
 */
#ifndef OPSDECK_BASE_ERR_H
#define OPSDECK_BASE_ERR_H

enum err_code {
	ERR_NONE,
	ERR_FAIL,  /* any failure without a more specific code */
	ERR_INPUT, /* invalid input; the message gives file, line, column or field */
	ERR_REFUSED,
	ERR_MISSING,
	ERR_CONFLICT,	 /* something changed meanwhile, such as a branch or proposal */
	ERR_BUSY,	 /* a resource is in use; a retry may help */
	ERR_UNREACHABLE, /* a connection could not be made, or broke */
	ERR_TIMEOUT,
	ERR_LIMIT, /* a size or count limit was exceeded */
	ERR_CODE_COUNT
};

#define ERR_MSG_MAX 768
#define ERR_ID_MAX 24

struct err {
	enum err_code code;
	char msg[ERR_MSG_MAX];
	char existing[ERR_ID_MAX]; /* id of the existing object if the request is a duplicate */
	bool untrusted_key;	   /* true if the error is due to an unknown or changed host key */
};

/* Set code and message, clear the rest, and return -1. All err functions accept e == NULL. */
int err_set(struct err *e, enum err_code code, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));

/* Append ": strerror(errnum)" to the message. The code is ERR_MISSING for ENOENT, ERR_TIMEOUT for
 * ETIMEDOUT, otherwise ERR_FAIL. */
int err_sys(struct err *e, int errnum, const char *fmt, ...) __attribute__((format(printf, 3, 4)));

/* Add the id of the existing object to an error about a duplicate, after err_set. Returns -1. */
int err_existing(struct err *e, const char *id);

/* Put text and ": " before the message and return -1. */
int err_prefix(struct err *e, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/* The code's name on the socket and in --json output: "refused", "conflict", ... */
const char *err_code_name(enum err_code code);
/* Return the error code with the given name; ERR_FAIL for an unknown name. */
enum err_code err_code_parse(const char *name);
/* The program's exit status, documented in opsdeck(1). */
int err_exit_status(enum err_code code);

#define WARN_UNUSED __attribute__((warn_unused_result))

#endif
