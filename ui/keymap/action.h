/*
 * All actions of the cockpit, in one table. The keys, the footer, the help and the refusals of a
 * read-only cockpit come from this table. To add a key, add a row here and define its handler in
 * any file (ui/app/handler.h).
 */
#ifndef OPSDECK_UI_KEYMAP_ACTION_H
#define OPSDECK_UI_KEYMAP_ACTION_H

/* Types of pages and rows, as bits. Each action lists the types in which its key works. */
enum context {
	IN_LIST = 1 << 0,
	IN_HOME = 1 << 1,
	IN_TEXT = 1 << 2,    /* a page with scrolling text */
	IN_FINDING = 1 << 3, /* a page or row that shows a finding */
	IN_DIFF = 1 << 4,
	IN_PROPOSAL = 1 << 5, /* a page or row that shows a proposal */
	IN_REVIEW = 1 << 6,
	IN_BACKUP = 1 << 7, /* a page that lists what a backup holds */
	IN_DIALOG = 1 << 8, /* a dialog, where letters are typed into a field */
	IN_ADOPT = 1 << 9,
	IN_APPROVE = 1 << 10, /* the approval dialog, in addition to IN_DIALOG */
	IN_HELP = 1 << 11,
	IN_ENROL = 1 << 12,  /* a row of the enrol page */
	IN_COMMIT = 1 << 13, /* a page or row that shows a commit */
	IN_PATCH = 1 << 14,  /* a diff with display options */
	IN_RUNBOOK = 1 << 15,
	IN_SILENCE = 1 << 16,	/* a row of the list of silences */
	IN_FORM = 1 << 17,	/* a dialog with several fields */
	IN_OUTAGE = 1 << 18,	/* the row of an outage */
	IN_AUTO_RULE = 1 << 19, /* a row that shows a rule for automatic changes */
	IN_GRAPH = 1 << 20,
	IN_FILE = 1 << 21,	   /* a page or row that shows a file of the ops repo */
	IN_UPDATES = 1 << 22,	   /* the row that stands for all routine updates */
	IN_APPLICATIONS = 1 << 23, /* the table of applications */
	IN_SET = 1 << 24,	   /* the page of a set of proposals */
	IN_REVIEWS = 1 << 25,	   /* the whole reviews behind a row of a set */
	IN_ANY = 1 << 26,	   /* every page except dialogs */
};

/* The privileges that an action requires; app_forbidden enforces them. */
enum access {
	ACCESS_VIEW,   /* the action is always allowed */
	ACCESS_SAVE,   /* the action needs permission to write files */
	ACCESS_RUN,    /* the action needs an operator, but no server connection */
	ACCESS_URGENT, /* the action needs an operator and a server connection */
	ACCESS_CHANGE, /* the action needs an operator, a server, and all findings loaded */
};

/*
 * Columns: id, script name, default keys, contexts, access, handler, word in the footer (or NULL),
 * help. The handler by_page does nothing: the action works only on pages that have their own
 * handler.
 */
#define ACTIONS(X)                                                                                 \
	X(LEAVE_OUT, "leave-out", "space", IN_SET, CHANGE, by_page, "leave out",                   \
		"leave this update out, or take it back")                                          \
	X(OPEN, "open", "enter", IN_LIST | IN_FINDING | IN_PROPOSAL | IN_RUNBOOK | IN_SET, VIEW,   \
		do_open, "open", "open the selected row")                                          \
	X(TIMELINE, "timeline", "u", IN_HOME, VIEW, do_timeline, "timeline",                       \
		"show what has happened, and where you last looked")                               \
	X(ZOOM, "zoom", "z", IN_HOME, VIEW, by_page, "zoom",                                       \
		"enlarge this pane into a table, or show all again")                               \
	X(SORT, "sort", "> <", IN_LIST, VIEW, do_sort, "sort",                                     \
		"choose a column to sort by, and see what the columns mean")                       \
	X(COMMAND, "command", ":", IN_ANY, VIEW, do_command, NULL, "open a view by its name")      \
	X(LONGER, "longer", "-", IN_GRAPH, VIEW, by_page, "longer",                                \
		"show a longer time, up to two years")                                             \
	X(SHORTER, "shorter", "+", IN_GRAPH, VIEW, by_page, "shorter",                             \
		"show a shorter time, down to six hours")                                          \
	X(NEXT_FIGURE, "next-figure", "tab", IN_GRAPH, VIEW, by_page, "figure",                    \
		"show the graph of the next figure")                                               \
	X(PREVIOUS_FIGURE, "previous-figure", "shift-tab", IN_GRAPH, VIEW, by_page, NULL,          \
		"show the previous figure's graph")                                                \
	X(DIFF, "diff", "d", IN_FINDING, VIEW, do_diff, "diff",                                    \
		"show what differs from the reference")                                            \
	X(REVIEW, "review", "a",                                                                   \
		IN_PROPOSAL | IN_REVIEW | IN_FINDING | IN_AUTO_RULE | IN_UPDATES | IN_SET, CHANGE, \
		do_review, "review", "read exactly what a proposed change would do")               \
	X(UPDATES, "review-updates", "M", IN_ANY, VIEW, do_review_updates, "review all",           \
		"review all routine updates together")                                             \
	X(RIGHTS, "rights", "P", IN_FINDING, VIEW, do_rights, "agent's rights",                    \
		"say what the agent may do on this host")                                          \
	X(PROPOSE, "propose", "p", IN_FINDING | IN_DIFF | IN_PROPOSAL, CHANGE, do_propose,         \
		"propose",                                                                         \
		"propose to restore a drift, or else a step, an edit or a limit for this row")     \
	X(ADD, "add", "+", IN_APPLICATIONS, CHANGE, do_add, "add",                                 \
		"add an application, from a Compose file")                                         \
	X(NEXT_PANE, "next-pane", "tab", IN_HOME, VIEW, by_page, "pane", "go to the next pane")    \
	X(LOGS, "logs", "l", IN_FINDING, CHANGE, do_logs, "logs",                                  \
		"follow the logs behind this row")                                                 \
	X(GRAPH, "graph", "f", IN_FINDING, VIEW, do_graph, "graph",                                \
		"show the graphs of this row's figures")                                           \
	X(ADOPT, "adopt", "o", IN_FINDING | IN_DIFF | IN_ADOPT, CHANGE, do_adopt, "adopt",         \
		"make the live state the new reference")                                           \
	X(ADOPT_FILE, "adopt-file", "f", IN_ADOPT, CHANGE, by_page, "one file",                    \
		"adopt only one of the files that differ")                                         \
	X(HISTORY, "history", "h", IN_FINDING | IN_DIFF | IN_FILE, VIEW, do_history, "history",    \
		"show the timeline of this host, finding or file")                                 \
	X(RUNBOOK, "runbook", "r", IN_FINDING | IN_REVIEW | IN_PROPOSAL | IN_DIFF, VIEW,           \
		do_runbook, "runbook", "read the runbook: what to do about it")                    \
	X(APPROVE, "approve", "A", IN_REVIEW | IN_PROPOSAL | IN_SET, CHANGE, by_page, "approve",   \
		"approve the change, after reading all of it")                                     \
	X(SCHEDULE, "schedule", "W", IN_REVIEW | IN_SET, CHANGE, by_page, "later",                 \
		"approve the change for the next maintenance window")                              \
	X(UNQUEUE, "unqueue", "x", IN_PROPOSAL | IN_SET, CHANGE, do_unqueue, "cancel",             \
		"cancel a queued change, or all marked ones")                                      \
	X(REJECT, "reject", "ctrl-x", IN_REVIEW | IN_APPROVE | IN_PROPOSAL, CHANGE, by_page,       \
		"reject", "reject the proposal; roll back a change that did not finish")           \
	X(SNAPSHOT_FIRST, "snapshot-first", "p", IN_REVIEW, CHANGE, do_snapshot_first, "snapshot", \
		"propose this change with a snapshot of its guests first")                         \
	X(COMMIT_AGAIN, "commit-again", "c", IN_PROPOSAL, CHANGE, do_commit_again, "commit again", \
		"retry the git commit of an applied change")                                       \
	X(REVERT, "revert", "U", IN_PROPOSAL | IN_COMMIT | IN_FINDING | IN_REVIEW, CHANGE,         \
		do_revert, "revert", "propose to revert a committed change")                       \
	X(ENROL, "enrol", "E", IN_FINDING | IN_ENROL, CHANGE, do_enrol, "enrol",                   \
		"enrol hosts, or renew their enrolment")                                           \
	X(EDIT, "edit", "e", IN_LIST | IN_TEXT, CHANGE, do_edit, "edit",                           \
		"edit a copy of the proposal, document or Compose file, and propose it")           \
	X(DETAILS, "details", "w", IN_REVIEW | IN_REVIEWS | IN_ADOPT | IN_COMMIT, VIEW, by_page,   \
		"details", "show or hide details: policy, waves, whole hashes, a commit's record") \
	X(ASK, "ask", "t", IN_FINDING, CHANGE, do_ask, NULL, "ask the agent about this finding")   \
	X(SIDES, "side-by-side", "D", IN_PATCH | IN_REVIEW, VIEW, by_page, "split",                \
		"show a diff side by side, or unified again")                                      \
	X(TICK, "tick", "x", IN_RUNBOOK, CHANGE, by_page, "tick",                                  \
		"tick this step; the commit of the change records it")                             \
	X(PROPOSE_STEP, "propose-step", "p", IN_RUNBOOK, CHANGE, do_propose_step, "propose",       \
		"propose the commands of this step")                                               \
	X(RESTORE_PATH, "restore-path", "p", IN_BACKUP, CHANGE, do_restore_path, "restore",        \
		"propose to restore this file or directory of a backup")                           \
	X(NEXT_STEP, "next-step", "tab", IN_RUNBOOK, VIEW, by_page, "next step",                   \
		"go to the next step or link of a runbook")                                        \
	X(PREVIOUS_STEP, "previous-step", "shift-tab", IN_RUNBOOK, VIEW, by_page, NULL,            \
		"go to the previous step or link")                                                 \
	X(SILENCE, "silence", "m", IN_OUTAGE | IN_FINDING | IN_DIFF, CHANGE, do_silence,           \
		"silence", "silence this for a time, or commit an exception")                      \
	X(NEXT_CHOICE, "next-choice", "ctrl-t", IN_FORM, VIEW, by_page, "next choice",             \
		"choose between a silence and an exception")                                       \
	X(UNSILENCE, "end-silence", "ctrl-x", IN_SILENCE, CHANGE, do_unsilence, "end",             \
		"end this silence or exception")                                                   \
	X(RAW, "raw", "w", IN_FINDING | IN_DIFF, VIEW, do_raw, "raw",                              \
		"show the output of the commands on the host")                                     \
	X(SWEEP, "sweep", "S", IN_ANY, CHANGE, do_sweep, NULL, "check all hosts now")              \
	X(SWEEP_HOST, "sweep-host", "R", IN_FINDING, CHANGE, do_sweep_host, NULL,                  \
		"check this host now")                                                             \
	X(CANCEL, "cancel", "ctrl-g", IN_ANY, CHANGE, do_cancel, NULL,                             \
		"cancel the sweeps that were requested")                                           \
	X(CONFIRM, "confirm", "ctrl-y", IN_DIALOG, URGENT, by_page, "confirm",                     \
		"confirm the dialog")                                                              \
	X(KEEP_NOTE, "keep-note", "ctrl-n", IN_DIALOG, CHANGE, by_page, NULL,                      \
		"when rejecting: also keep the reason as a note")                                  \
	X(NEXT_FIELD, "next-field", "tab", IN_APPROVE | IN_FORM, VIEW, by_page, "next field",      \
		"go to the next field")                                                            \
	X(TAKE_REASON, "take-reason", "ctrl-t", IN_APPROVE, CHANGE, by_page, "proposer's reason",  \
		"take the proposer's reason; the commit says whose words it has")                  \
	X(MARK, "mark", "space", IN_LIST, VIEW, do_mark, NULL,                                     \
		"mark this row, to review, restore, adopt or check several")                       \
	X(MARK_RANGE, "mark-range", "v", IN_LIST, VIEW, do_mark, NULL,                             \
		"begin or end a range of marks")                                                   \
	X(SORT_REVERSE, "sort-reverse", "I", IN_LIST, VIEW, do_sort, NULL, "reverse the order")    \
	X(COPY, "copy", "y", IN_LIST | IN_TEXT, VIEW, do_copy, NULL,                               \
		"copy the selected or marked rows, the text, or the line found")                   \
	X(READ_ON, "read-on", "space", IN_TEXT, VIEW, do_move, NULL,                               \
		"show the next page of a text")                                                    \
	X(UP, "up", "up k", IN_LIST | IN_TEXT, VIEW, do_move, NULL, "move up")                     \
	X(DOWN, "down", "down j", IN_LIST | IN_TEXT, VIEW, do_move, NULL, "move down")             \
	X(PAGE_UP, "page-up", "page-up ctrl-b", IN_LIST | IN_TEXT | IN_APPROVE, VIEW, do_move,     \
		NULL, "one page up")                                                               \
	X(PAGE_DOWN, "page-down", "page-down ctrl-f", IN_LIST | IN_TEXT | IN_APPROVE, VIEW,        \
		do_move, NULL, "one page down")                                                    \
	X(TOP, "top", "home g", IN_LIST | IN_TEXT, VIEW, do_jump, NULL, "go to the top")           \
	X(BOTTOM, "bottom", "end G", IN_LIST | IN_TEXT, VIEW, do_jump, NULL, "go to the bottom")   \
	X(LEFT, "left", "left", IN_TEXT | IN_GRAPH, VIEW, do_pan, NULL,                            \
		"scroll left; in a graph, read an earlier value")                                  \
	X(RIGHT, "right", "right", IN_TEXT | IN_GRAPH, VIEW, do_pan, NULL,                         \
		"scroll right; in a graph, read a later value")                                    \
	X(NEXT, "next", "n", IN_TEXT | IN_LIST, VIEW, do_next, NULL,                               \
		"go to the next match, change or heading")                                         \
	X(PREVIOUS, "previous", "N", IN_TEXT | IN_LIST, VIEW, do_next, NULL,                       \
		"go to the previous match, change or heading")                                     \
	X(MORE, "more-context", "+", IN_PATCH | IN_REVIEW, VIEW, by_page, "context",               \
		"show more lines around changes")                                                  \
	X(LESS, "less-context", "-", IN_PATCH | IN_REVIEW, VIEW, by_page, NULL,                    \
		"show fewer lines around changes")                                                 \
	X(SPACES, "white-space", "b", IN_PATCH, VIEW, by_page, "spaces",                           \
		"make spaces and tabs visible")                                                    \
	X(WRAP, "wrap", "W", IN_PATCH, VIEW, by_page, NULL, "wrap or cut long lines")              \
	X(PREVIOUS_PANE, "previous-pane", "shift-tab", IN_HOME, VIEW, by_page, NULL,               \
		"go to the previous pane")                                                         \
	X(PANE_1, "pane-1", "1", IN_HOME, VIEW, by_page, NULL, "go to Fleet")                      \
	X(PANE_2, "pane-2", "2", IN_HOME, VIEW, by_page, NULL, "go to Drift")                      \
	X(PANE_3, "pane-3", "3", IN_HOME, VIEW, by_page, NULL, "go to Quorum")                     \
	X(PANE_4, "pane-4", "4", IN_HOME, VIEW, by_page, NULL, "go to Backups")                    \
	X(PANE_5, "pane-5", "5", IN_HOME, VIEW, by_page, NULL, "go to Containers")                 \
	X(PANE_6, "pane-6", "6", IN_HOME, VIEW, by_page, NULL, "go to Proposals")                  \
	X(FREEZE, "freeze", "F", IN_ANY, URGENT, do_freeze, NULL,                                  \
		"freeze or unfreeze all changes")                                                  \
	X(AUTOMATE, "automate", "T", IN_FINDING, CHANGE, do_automate, "automate",                  \
		"propose a rule that installs such updates without asking")                        \
	X(STOP_AUTO, "stop-auto", "K", IN_ANY, URGENT, do_stop_auto, NULL,                         \
		"end all automatic changes")                                                       \
	X(INCOMING, "incoming", "i", IN_ANY, VIEW, do_incoming, NULL,                              \
		"review the new commits in the ops repo")                                          \
	X(FILTER, "filter", "/", IN_LIST | IN_TEXT, VIEW, do_filter, "filter",                     \
		"search a text, or filter rows (!WORD: all others, -f WORD: fuzzy, -t TAG)")       \
	X(SHELL, "shell", "s", IN_FINDING | IN_DIFF | IN_ENROL, RUN, do_shell, "shell",            \
		"open a shell on the host or in a container, with your own ssh and keys")          \
	X(HELP, "help", "?", IN_ANY, VIEW, do_help, "help", "show all keys and commands")          \
	X(SAVE, "save", "ctrl-s", IN_ANY, SAVE, do_command, NULL,                                  \
		"save the screen or view as text, CSV or JSON")                                    \
	X(PAUSE, "pause", "Z", IN_ANY, VIEW, do_pause, NULL, "pause or resume screen updates")     \
	X(EARLIER, "earlier", ", [", IN_ANY, VIEW, do_travel, NULL,                                \
		"go to the view where you were before")                                            \
	X(LATER, "later", ". ]", IN_ANY, VIEW, do_travel, NULL, "go forward again")                \
	X(REDRAW, "redraw", "ctrl-l", IN_ANY | IN_DIALOG, VIEW, do_redraw, NULL,                   \
		"redraw the screen")                                                               \
	X(SUSPEND, "suspend", "ctrl-z", IN_ANY | IN_DIALOG, VIEW, do_suspend, NULL,                \
		"suspend opsdeck and go to the shell; fg comes back")                              \
	X(BACK, "back", "esc backspace", IN_ANY, VIEW, do_back, "back", "go back")                 \
	X(LEAVE, "leave", "esc", IN_DIALOG, VIEW, do_back, "cancel",                               \
		"close the dialog; nothing is done")                                               \
	X(CLOSE, "close", "q", IN_ANY, VIEW, do_close, "quit",                                     \
		"leave this view; at home, quit opsdeck")                                          \
	X(QUIT, "quit", "ctrl-q", IN_ANY, VIEW, do_quit, NULL, "quit opsdeck")

enum action_id {
#define X(id, ...) DO_##id,
	ACTIONS(X)
#undef X
		DO_COUNT
};

struct action_row {
	const char *name;
	const char *keys; /* names of the default keys, separated by blanks */
	unsigned contexts;
	enum access access;
	const char *hint;
	const char *help;
};

extern const struct action_row action_table[DO_COUNT];

/* Return the action with the given name, or DO_COUNT if the name is unknown. */
enum action_id action_parse_name(const char *name);

#endif
