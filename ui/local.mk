# ncursesw.pc injects -D_XOPEN_SOURCE=600; config.h's own definitions come first.
noinst_LIBRARIES += libui.a
libui_a_CPPFLAGS = $(AM_CPPFLAGS) $(NCURSESW_CFLAGS)
libui_a_SOURCES = \
	ui/action.c ui/action.h \
	ui/app.c ui/app.h \
	ui/app_act.c \
	ui/app_lend.c \
	ui/app_marks.c \
	ui/app_draw.c \
	ui/app_export.c \
	ui/app_input.c \
	ui/app_shell.c \
	ui/app_silence.c \
	ui/app_trail.c \
	ui/app_view.c \
	ui/canvas.c ui/canvas.h \
	ui/clipboard.c ui/clipboard.h \
	ui/command.c \
	ui/data.c \
	ui/detail.c ui/detail.h \
	ui/difftext.c ui/difftext.h \
	ui/diffwords.c ui/diffwords.h \
	ui/doctext.c ui/doctext.h \
	ui/draft.c ui/draft.h \
	ui/draw.c ui/draw.h \
	ui/export.c ui/export.h \
	ui/field.c ui/field.h \
	ui/filter.c ui/filter.h \
	ui/key.c ui/key.h \
	ui/keyin.c ui/keyin.h \
	ui/keymap.c ui/keymap.h \
	ui/list.c ui/list.h \
	ui/list_filter.c \
	ui/list_row.c \
	ui/list_sort.c \
	ui/page.h \
	ui/marks.c ui/marks.h \
	ui/page_alike.c \
	ui/page_approve.c \
	ui/page_auto.c ui/auto.h \
	ui/page_changes.c \
	ui/page_finding.c \
	ui/page_help.c \
	ui/page_home.c \
	ui/page_list.c \
	ui/page_look.c \
	ui/page_progress.c \
	ui/page_propose.c \
	ui/page_reason.c \
	ui/page_record.c \
	ui/page_review.c \
	ui/page_silence.c \
	ui/picture.c ui/picture.h \
	ui/page_runbook.c \
	ui/page_step.c \
	ui/review.h \
	ui/role.h \
	ui/rows.c ui/rows.h \
	ui/rows_auto.c \
	ui/rows_enrol.c \
	ui/rows_fleet.c \
	ui/rows_silence.c \
	ui/rows_sources.c \
	ui/rows_store.c \
	ui/runbook_pane.c ui/runbook_pane.h \
	ui/script.c ui/script.h \
	ui/settings.c ui/settings.h \
	ui/spec.h \
	ui/term.h \
	ui/term_memory.c \
	ui/term_ncurses.c \
	ui/text.c ui/text.h \
	ui/text_search.c \
	ui/theme.c ui/theme.h \
	ui/ticks.c ui/ticks.h \
	ui/ui.c ui/ui.h \
	ui/visit.c ui/visit.h
