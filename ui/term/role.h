/* The roles that text can have on the screen. Views use roles; themes give each role colours. */
#ifndef OPSDECK_UI_TERM_ROLE_H
#define OPSDECK_UI_TERM_ROLE_H

/* Columns: id, name in theme files, attributes on monochrome terminals (ui/term/theme.h). */
#define ROLES(X)                                                                                   \
	X(TEXT, "text", 0)                                                                         \
	X(DIM, "dim", 0)                                                                           \
	X(STRONG, "strong", ATTR_BOLD)                                                             \
	X(FRAME, "frame", 0)                                                                       \
	X(FRAME_FOCUS, "frame-focus", ATTR_BOLD)                                                   \
	X(FRAME_BAD, "frame-bad", ATTR_BOLD)                                                       \
	X(TITLE, "title", 0)                                                                       \
	X(TITLE_FOCUS, "title-focus", ATTR_BOLD)                                                   \
	X(AGE, "age", 0)                                                                           \
	X(STALE, "stale", 0)                                                                       \
	X(BAR, "bar", 0)                                                                           \
	X(KEY, "key", ATTR_BOLD)                                                                   \
	X(HINT, "hint", 0)                                                                         \
	X(OK, "ok", 0)                                                                             \
	X(DRIFT, "drift", ATTR_BOLD)                                                               \
	X(WARN, "warn", ATTR_BOLD)                                                                 \
	X(CRIT, "crit", ATTR_BOLD)                                                                 \
	X(UNKNOWN, "unknown", 0)                                                                   \
	X(UNREACHABLE, "unreachable", ATTR_BOLD)                                                   \
	X(ADDED, "added", ATTR_BOLD)                                                               \
	X(ADDED_WORD, "added-word", ATTR_BOLD | ATTR_UNDERLINE)                                    \
	X(REMOVED, "removed", 0)                                                                   \
	X(REMOVED_WORD, "removed-word", ATTR_UNDERLINE)                                            \
	X(HEAD, "head", ATTR_BOLD)                                                                 \
	X(LINE_NO, "line-number", 0)                                                               \
	X(SPACE, "space", 0)                                                                       \
	X(HEADING, "heading", ATTR_BOLD)                                                           \
	X(CODE, "code", 0)                                                                         \
	X(LINK, "link", ATTR_UNDERLINE)                                                            \
	X(FIELD, "field", ATTR_UNDERLINE)                                                          \
	X(BADGE, "badge", ATTR_REVERSE)                                                            \
	X(ALARM, "alarm", ATTR_REVERSE | ATTR_BOLD)                                                \
	X(SELECTED, "selected", ATTR_REVERSE)

enum role_id {
#define X(id, ...) AS_##id,
	ROLES(X)
#undef X
		AS_COUNT
};

#endif
