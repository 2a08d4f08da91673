libcore_a_SOURCES += \
	src/change/accepted.c \
	src/change/accepted.h \
	src/change/adopt.c \
	src/change/adopt.h \
	src/change/adopt_step.c \
	src/change/apply.c \
	src/change/apply.h \
	src/change/apply_acts.c \
	src/change/apply_acts.h \
	src/change/auto.c \
	src/change/auto.h \
	src/change/auto_int.h \
	src/change/auto_object.c \
	src/change/auto_page.c \
	src/change/auto_record.c \
	src/change/auto_request.c \
	src/change/auto_stop.c \
	src/change/change.c \
	src/change/change.h \
	src/change/change_approve.c \
	src/change/change_archives.c \
	src/change/change_binding.c \
	src/change/change_commit.c \
	src/change/change_drift.c \
	src/change/change_expect.c \
	src/change/change_explain.c \
	src/change/change_facts.c \
	src/change/change_int.h \
	src/change/change_load.c src/change/change_login.c \
	src/change/change_options.c \
	src/change/change_propose.c \
	src/change/change_put_back.c \
	src/change/change_restores.c \
	src/change/change_review.c \
	src/change/change_run.c \
	src/change/change_short.c \
	src/change/change_sudoers.c \
	src/change/change_undo.c \
	src/change/change_verify.c \
	src/change/decide.c \
	src/change/decide.h \
	src/change/decide_boundary.c \
	src/change/decide_int.h \
	src/change/decide_limits.c \
	src/change/decide_step.c \
	src/change/decide_view.c \
	src/change/folders.c \
	src/change/folders.h \
	src/change/intake.c \
	src/change/intake.h \
	src/change/programs.c \
	src/change/programs.h \
	src/change/personal.c \
	src/change/personal.h \
	src/change/recall.c src/change/recall.h \
	src/change/record.c \
	src/change/record.h \
	src/change/record_sign.c \
	src/change/record_sign.h \
	src/change/record_text.c \
	src/change/record_text.h \
	src/change/silence.c \
	src/change/targets.c \
	src/change/targets.h \
	src/change/ticked.c src/change/ticked.h \
	src/change/upgrade.c \
	src/change/upgrade.h \
	src/change/upgrade_facts.c \
	src/change/upgrade_facts.h \
	src/change/upgrade_text.c \
	src/change/waves.c \
	src/change/waves.h

# Without comments and indentation, one C string for each line.
src/change/upgrade.inc: src/change/upgrade.sh
	$(AM_V_GEN)$(MKDIR_P) src/change && sed -e 's/^[[:blank:]]*//' -e '/^#/d' -e '/^$$/d' -e 's/[\\"]/\\&/g' -e 's/.*/"&\\n",/' $(srcdir)/src/change/upgrade.sh >$@.tmp && mv $@.tmp $@
src/change/upgrade.$(OBJEXT): src/change/upgrade.inc
CLEANFILES += src/change/upgrade.inc
EXTRA_DIST += src/change/upgrade.sh
