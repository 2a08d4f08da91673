/*
 * All actions of the cockpit, in one table: script name, default keys, where it works, who may use
 * it, and its help. To add a key, add a row here and handle DO_... in app_act.c or in a page.
 */
#ifndef OPSDECK_UI_KEYMAP_ACTION_H
#define OPSDECK_UI_KEYMAP_ACTION_H

#include <stdbool.h>

#include "model/request.h"

/* Where an action works; a page names the contexts it offers. */
enum context {
	IN_LIST = 1 << 0,
	IN_HOME = 1 << 1,
	IN_TEXT = 1 << 2,    /* text that scrolls */
	IN_FINDING = 1 << 3, /* a finding, or a row about one */
	IN_DIFF = 1 << 4,
	IN_PROPOSAL = 1 << 5, /* a proposal, or a row about one */
	IN_REVIEW = 1 << 6,
	IN_INCOMING = 1 << 7,
	IN_DIALOG = 1 << 8, /* letters are typed into a field */
	IN_ADOPT = 1 << 9,
	IN_APPROVE = 1 << 10, /* the approval dialog, in addition to IN_DIALOG */
	IN_HELP = 1 << 11,
	IN_ENROL = 1 << 12,  /* a row of the enrol page */
	IN_COMMIT = 1 << 13, /* a commit, or a row about one */
	IN_PATCH = 1 << 14,  /* a diff whose form can be chosen */
	IN_RUNBOOK = 1 << 15,
	IN_SILENCE = 1 << 16, /* a row of the list of silences */
	IN_FORM = 1 << 17,    /* a dialog with several fields */
	IN_OUTAGE = 1 << 18,  /* the row of an outage */
	IN_CLASS = 1 << 19,   /* the page of a class of automatic changes */
	IN_ANY = 1 << 20,     /* everywhere but in dialogs */
};

/* id, script name, default keys, contexts, required role, word in the footer (or NULL), help */
#define ACTIONS(X)                                                                                 \
	X(OPEN, "open", "enter", IN_LIST | IN_FINDING | IN_PROPOSAL | IN_RUNBOOK, VIEWER, "open",  \
		"open the selected row")                                                           \
	X(ENROL, "enrol", "E", IN_FINDING | IN_ENROL, OPERATOR, "enrol",                           \
		"enrol hosts, or renew their sudo lines")                                          \
	X(NEWS, "news", "u", IN_HOME, VIEWER, "news",                                              \
		"list what has changed since you last looked")                                     \
	X(DIFF, "diff", "d", IN_FINDING, VIEWER, "diff", "show what differs from the reference")   \
	X(PUT_BACK, "put-back", "p", IN_FINDING | IN_DIFF, OPERATOR, "put back",                   \
		"propose to put drifted files back to the reference")                              \
	X(ADOPT, "adopt", "o", IN_FINDING | IN_DIFF | IN_ADOPT, OPERATOR, "adopt",                 \
		"make the live state the new reference")                                           \
	X(RUNBOOK, "runbook", "r", IN_FINDING | IN_REVIEW | IN_PROPOSAL | IN_DIFF, VIEWER,         \
		"runbook", "read the runbook: what to do about it")                                \
	X(REVIEW, "review", "a", IN_PROPOSAL | IN_REVIEW, OPERATOR, "review",                      \
		"read exactly what a proposed change would do")                                    \
	X(APPROVE, "approve", "A", IN_REVIEW, OPERATOR, "approve",                                 \
		"approve the change, after reading all of it")                                     \
	X(REJECT, "reject", "ctrl-x", IN_REVIEW | IN_APPROVE, OPERATOR, "reject",                  \
		"reject the proposal, with a reason")                                              \
	X(COMMIT_AGAIN, "commit-again", "c", IN_PROPOSAL, OPERATOR, "commit again",                \
		"retry the git commit of an applied change")                                       \
	X(RECONCILE, "reconcile", "C", IN_PROPOSAL, OPERATOR, "close",                             \
		"close a held or interrupted change, with a reason")                               \
	X(UNDO, "undo", "U", IN_PROPOSAL | IN_COMMIT, OPERATOR, "undo",                            \
		"propose to undo a committed change")                                              \
	X(LOOK, "look", "l", IN_FINDING, OPERATOR, "logs", "fetch the logs behind this finding")   \
	X(ASK, "ask", "t", IN_FINDING, OPERATOR, NULL, "ask the agent about this finding")         \
	X(SIDES, "side-by-side", "D", IN_PATCH | IN_REVIEW, VIEWER, "split",                       \
		"show a diff side by side, or unified again")                                      \
	X(TICK, "tick", "x", IN_RUNBOOK, OPERATOR, "tick",                                         \
		"tick this step; the commit of the change records it")                             \
	X(PROPOSE_STEP, "propose-step", "p", IN_RUNBOOK, OPERATOR, "propose",                      \
		"propose the commands of this step")                                               \
	X(NEXT_STEP, "next-step", "tab", IN_RUNBOOK, VIEWER, "next step",                          \
		"go to the next step or link of a runbook")                                        \
	X(PREVIOUS_STEP, "previous-step", "shift-tab", IN_RUNBOOK, VIEWER, NULL,                   \
		"go to the previous step or link")                                                 \
	X(ACK, "acknowledge", "m", IN_OUTAGE | IN_FINDING | IN_DIFF, OPERATOR, "ack",              \
		"acknowledge: no reminders unless it gets worse")                                  \
	X(WAIVE, "waive", "X", IN_FINDING | IN_DIFF, OPERATOR, NULL,                               \
		"waive: commit an exception that has an end")                                      \
	X(MAINTENANCE, "maintenance", "M", IN_OUTAGE | IN_FINDING, OPERATOR, NULL,                 \
		"start maintenance of this host")                                                  \
	X(UNSILENCE, "unsilence", "ctrl-x", IN_SILENCE, OPERATOR, "end",                           \
		"end this acknowledgement, waiver or maintenance")                                 \
	X(PROMOTE, "promote", "P", IN_CLASS, OPERATOR, "promote",                                  \
		"propose that this step runs without asking")                                      \
	X(RAW, "raw", "w", IN_FINDING | IN_DIFF, VIEWER, "raw",                                    \
		"show the output of the commands on the host")                                     \
	X(HISTORY, "history", "h", IN_FINDING | IN_DIFF, VIEWER, "history",                        \
		"show when the state of this finding changed")                                     \
	X(SWEEP, "sweep", "S", IN_ANY, OPERATOR, NULL, "check all hosts now")                      \
	X(SWEEP_HOST, "sweep-host", "R", IN_FINDING, OPERATOR, NULL, "check this host now")        \
	X(CANCEL, "cancel", "ctrl-g", IN_ANY, OPERATOR, NULL,                                      \
		"cancel the sweeps that were requested")                                           \
	X(ACCEPT, "accept", "ctrl-y", IN_INCOMING, OPERATOR, "accept",                             \
		"accept the commits shown here")                                                   \
	X(CONFIRM, "confirm", "ctrl-y", IN_DIALOG, OPERATOR, "confirm", "confirm the dialog")      \
	X(KEEP_NOTE, "keep-note", "ctrl-n", IN_DIALOG, OPERATOR, NULL,                             \
		"when rejecting: also keep the reason as a note")                                  \
	X(NEXT_FIELD, "next-field", "tab", IN_APPROVE | IN_FORM, VIEWER, "next field",             \
		"go to the next field")                                                            \
	X(TAKE_REASON, "take-reason", "ctrl-t", IN_APPROVE, OPERATOR, "proposer's reason",         \
		"take the proposer's reason; the commit says whose words it has")                  \
	X(MARK, "mark", "space", IN_LIST, VIEWER, NULL,                                            \
		"mark this row, to put back, adopt or check several")                              \
	X(MARK_RANGE, "mark-range", "v", IN_LIST, VIEWER, NULL, "begin or end a range of marks")   \
	X(SORT_NEXT, "sort-next", ">", IN_LIST, VIEWER, NULL, "sort by the next column")           \
	X(SORT_PREVIOUS, "sort-previous", "<", IN_LIST, VIEWER, NULL,                              \
		"sort by the previous column")                                                     \
	X(SORT_REVERSE, "sort-reverse", "I", IN_LIST, VIEWER, NULL, "reverse the order")           \
	X(COPY, "copy", "y", IN_LIST | IN_TEXT, VIEWER, NULL,                                      \
		"copy the selected or marked rows, the text, or the line found")                   \
	X(READ_ON, "read-on", "space", IN_TEXT, VIEWER, NULL, "show the next page of a text")      \
	X(UP, "up", "up k", IN_LIST | IN_TEXT, VIEWER, NULL, "move up")                            \
	X(DOWN, "down", "down j", IN_LIST | IN_TEXT, VIEWER, NULL, "move down")                    \
	X(PAGE_UP, "page-up", "page-up ctrl-b", IN_LIST | IN_TEXT | IN_APPROVE, VIEWER, NULL,      \
		"one page up")                                                                     \
	X(PAGE_DOWN, "page-down", "page-down ctrl-f", IN_LIST | IN_TEXT | IN_APPROVE, VIEWER,      \
		NULL, "one page down")                                                             \
	X(TOP, "top", "home g", IN_LIST | IN_TEXT, VIEWER, NULL, "go to the top")                  \
	X(BOTTOM, "bottom", "end G", IN_LIST | IN_TEXT, VIEWER, NULL, "go to the bottom")          \
	X(LEFT, "left", "left", IN_TEXT, VIEWER, NULL, "scroll left")                              \
	X(RIGHT, "right", "right", IN_TEXT, VIEWER, NULL, "scroll right")                          \
	X(NEXT, "next", "n", IN_TEXT | IN_LIST, VIEWER, NULL,                                      \
		"go to the next match, change or heading")                                         \
	X(PREVIOUS, "previous", "N", IN_TEXT | IN_LIST, VIEWER, NULL,                              \
		"go to the previous match, change or heading")                                     \
	X(MORE, "more-context", "+", IN_PATCH, VIEWER, "context",                                  \
		"show more lines around changes")                                                  \
	X(LESS, "less-context", "-", IN_PATCH, VIEWER, NULL, "show fewer lines around changes")    \
	X(SPACES, "white-space", "b", IN_PATCH, VIEWER, "spaces", "make spaces and tabs visible")  \
	X(WRAP, "wrap", "W", IN_PATCH, VIEWER, NULL, "wrap or cut long lines")                     \
	X(NEXT_PANE, "next-pane", "tab", IN_HOME, VIEWER, "pane", "go to the next pane")           \
	X(PREVIOUS_PANE, "previous-pane", "shift-tab", IN_HOME, VIEWER, NULL,                      \
		"go to the previous pane")                                                         \
	X(PANE_1, "pane-1", "1", IN_HOME, VIEWER, NULL, "go to Fleet")                             \
	X(PANE_2, "pane-2", "2", IN_HOME, VIEWER, NULL, "go to Drift")                             \
	X(PANE_3, "pane-3", "3", IN_HOME, VIEWER, NULL, "go to Quorum")                            \
	X(PANE_4, "pane-4", "4", IN_HOME, VIEWER, NULL, "go to Backups")                           \
	X(PANE_5, "pane-5", "5", IN_HOME, VIEWER, NULL, "go to Containers")                        \
	X(PANE_6, "pane-6", "6", IN_HOME, VIEWER, NULL, "go to Proposals")                         \
	X(ZOOM, "zoom", "z", IN_HOME, VIEWER, "zoom", "enlarge this pane, or show all again")      \
	X(FREEZE, "freeze", "F", IN_ANY, OPERATOR, NULL, "stop all applying; again: allow it")     \
	X(STOP_AUTO, "stop-auto", "K", IN_ANY, OPERATOR, NULL, "end all automatic changes")        \
	X(INCOMING, "incoming", "i", IN_ANY, VIEWER, NULL,                                         \
		"show new commits that wait to be accepted")                                       \
	X(FILTER, "filter", "/", IN_LIST | IN_TEXT, VIEWER, "filter",                              \
		"search a text, or filter rows (!WORD: all others, -f WORD: fuzzy, -t TAG)")       \
	X(SHELL, "shell", "s", IN_FINDING | IN_DIFF | IN_ENROL, OPERATOR, "shell",                 \
		"open a shell on the host, with your own ssh and keys")                            \
	X(EDIT, "edit", "e", IN_LIST | IN_TEXT, OPERATOR, "edit",                                  \
		"edit a copy of the reference or document, and propose it")                        \
	X(COMMAND, "command", ":", IN_ANY, VIEWER, "command", "open a view by its name")           \
	X(HELP, "help", "?", IN_ANY, VIEWER, "help", "show all keys and commands")                 \
	X(SAVE, "save", "ctrl-s", IN_ANY, VIEWER, NULL,                                            \
		"save the screen or view as text, CSV or JSON")                                    \
	X(HOLD, "hold", "Z", IN_ANY, VIEWER, NULL, "hold the screen still; again: update it")      \
	X(EARLIER, "earlier", ", [", IN_ANY, VIEWER, NULL, "go to the view where you were before") \
	X(LATER, "later", ". ]", IN_ANY, VIEWER, NULL, "go forward again")                         \
	X(REDRAW, "redraw", "ctrl-l", IN_ANY | IN_DIALOG, VIEWER, NULL, "redraw the screen")       \
	X(SUSPEND, "suspend", "ctrl-z", IN_ANY | IN_DIALOG, VIEWER, NULL,                          \
		"suspend opsdeck and go to the shell; fg comes back")                              \
	X(BACK, "back", "esc backspace", IN_ANY, VIEWER, "back", "go back")                        \
	X(LEAVE, "leave", "esc", IN_DIALOG, VIEWER, "cancel", "close the dialog; nothing is done") \
	X(CLOSE, "close", "q", IN_ANY, VIEWER, "quit", "leave this view; at home, quit opsdeck")   \
	X(QUIT, "quit", "ctrl-q", IN_ANY, VIEWER, NULL, "quit opsdeck")

enum action_id {
#define X(id, ...) DO_##id,
	ACTIONS(X)
#undef X
		DO_COUNT
};

struct action_row {
	const char *name;
	const char *keys; /* words that key_parse reads, separated by blanks */
	unsigned contexts;
	enum role role;
	const char *hint;
	const char *help;
};

extern const struct action_row action_table[DO_COUNT];

/* Return DO_COUNT for an unknown name. */
enum action_id action_parse_name(const char *name);

#endif
