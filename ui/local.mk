# ncursesw.pc injects -D_XOPEN_SOURCE=600; config.h's own definitions come first.
noinst_LIBRARIES += libui.a
libui_a_CPPFLAGS = $(AM_CPPFLAGS) $(NCURSESW_CFLAGS)
libui_a_SOURCES = \
	ui/get.c ui/get.h \
	ui/input.c ui/input.h \
	ui/screen.c ui/screen.h \
	ui/script.c ui/script.h \
	ui/settings.c ui/settings.h \
	ui/ui.c ui/ui.h \
	ui/app/app.c ui/app/app.h \
	ui/app/connection.c ui/app/connection.h \
	ui/app/dispatch.c ui/app/dispatch.h \
	ui/app/handler.h \
	ui/app/keyboard.c ui/app/keyboard.h \
	ui/app/lend_terminal.c ui/app/lend_terminal.h \
	ui/app/own_login.c ui/app/own_login.h ui/app/pty.c ui/app/pty.h \
	ui/app/menu.c ui/app/menu.h \
	ui/app/page_class.h \
	ui/app/selection.c ui/app/selection.h \
	ui/app/spec.h \
	ui/app/checklist.c ui/app/checklist.h \
	ui/app/trail.c ui/app/trail.h \
	ui/app/view.c ui/app/view.h \
	ui/app/watch_store.c ui/app/watch_store.h \
	ui/change/application.h ui/change/application_add.c ui/change/application_menu.c \
	ui/change/application_move.c \
	ui/change/row_steps.c ui/change/row_steps.h \
	ui/change/application_steps.c ui/change/deploy.c \
	ui/change/approval_form.c ui/change/approval_form.h ui/change/approve.c \
	ui/change/cancel.c \
	ui/change/set.c ui/change/set.h ui/change/set_approve.c ui/change/set_text.c \
	ui/change/whole_reviews.c \
	ui/change/browse_backup.c \
	ui/change/change.h \
	ui/change/adopt.c \
	ui/change/draft.c ui/change/draft.h \
	ui/change/propose_menu.c \
	ui/change/progress.c \
	ui/change/propose.c \
	ui/change/reason_dialog.c \
	ui/change/review.c ui/change/review.h \
	ui/change/silence_dialog.c \
	ui/change/runbook_step_dialog.c \
	ui/command/command.c ui/command/command.h \
	ui/command/enrol.c \
	ui/command/export.c \
	ui/command/help.c \
	ui/command/open.c \
	ui/command/prompt.c ui/command/prompt.h \
	ui/command/review.c \
	ui/command/run_on_host.c \
	ui/command/shell.c \
	ui/command/sweep.c \
	ui/keymap/action.c ui/keymap/action.h \
	ui/keymap/key.c ui/keymap/key.h \
	ui/keymap/keyin.c ui/keymap/keyin.h \
	ui/keymap/keymap.c ui/keymap/keymap.h \
	ui/list/layout.c ui/list/layout.h \
	ui/list/columns.c ui/list/columns.h \
	ui/list/draw.c \
	ui/list/export.c ui/list/export.h \
	ui/list/filter.c \
	ui/list/list.c ui/list/list.h \
	ui/list/marks.c ui/list/marks.h \
	ui/list/row.c \
	ui/list/sort.c \
	ui/list/subject.c ui/list/subject.h \
	ui/page/drift_group.c \
	ui/page/detail.c ui/page/detail.h \
	ui/page/finding.c \
	ui/page/graph.c \
	ui/page/home.c \
	ui/page/application.c \
	ui/page/host.c \
	ui/page/list.c \
	ui/page/logs.c \
	ui/page/page.h \
	ui/page/record.c \
	ui/page/rights.c \
	ui/page/rights.h \
	ui/page/runbook.c \
	ui/page/runbook_pane.c ui/page/runbook_pane.h \
	ui/rows/auto.c \
	ui/rows/backup_table.c ui/rows/quorum.c \
	ui/rows/backups.c \
	ui/rows/enrol.c \
	ui/rows/fleet.c \
	ui/rows/application.c ui/rows/applications.c \
	ui/rows/host.c ui/rows/host.h \
	ui/rows/past.c ui/rows/past.h \
	ui/rows/past_commit.c \
	ui/rows/past_query.c \
	ui/rows/rows.c ui/rows/rows.h \
	ui/rows/silence.c \
	ui/rows/sites.c \
	ui/rows/sources.c \
	ui/rows/store.c \
	ui/rows/table.c \
	ui/rows/timeline.c \
	ui/rows/updates.c \
	ui/rows/visit.c ui/rows/visit.h \
	ui/site/address.c ui/site/address.h \
	ui/site/site.c ui/site/site.h \
	ui/term/canvas.c ui/term/canvas.h \
	ui/term/clipboard.c ui/term/clipboard.h \
	ui/term/memory.c \
	ui/term/ncurses.c \
	ui/term/role.h \
	ui/term/term.h \
	ui/term/theme.c ui/term/theme.h \
	ui/widget/difftext.c ui/widget/difftext.h \
	ui/widget/diffwords.c ui/widget/diffwords.h \
	ui/widget/doctext.c ui/widget/doctext.h \
	ui/widget/field.c ui/widget/field.h \
	ui/widget/filter.c ui/widget/filter.h \
	ui/widget/meter.c ui/widget/meter.h \
	ui/widget/plot.c ui/widget/plot.h \
	ui/widget/reviewtext.c ui/widget/reviewtext.h \
	ui/widget/sieve.c ui/widget/sieve.h \
	ui/widget/step_heading.c ui/widget/step_heading.h \
	ui/widget/text.c ui/widget/text.h \
	ui/widget/widget.c ui/widget/widget.h
