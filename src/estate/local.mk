libcore_a_SOURCES += \
	src/estate/check.c \
	src/estate/check.h \
	src/estate/check_argv.c \
	src/estate/check_argv.h \
	src/estate/finding.c \
	src/estate/finding.h \
	src/estate/fleet.c \
	src/estate/fleet.h \
	src/estate/fleet_edit.c \
	src/estate/fleet_edit.h \
	src/estate/fleet_fit.c src/estate/fleet_fit.h \
	src/estate/fleet_jump.c src/estate/fleet_jump.h \
	src/estate/intent.c \
	src/estate/known.c \
	src/estate/intent.h \
	src/estate/known.h \
	src/estate/manifest.c \
	src/estate/manifest.h \
	src/estate/note.c src/estate/note.h \
	src/estate/notify_rules.c src/estate/notify_rules.h \
	src/estate/params.c src/estate/params.h \
	src/estate/plan.c \
	src/estate/plan.h \
	src/estate/policy.c \
	src/estate/policy.h \
	src/estate/policy_edit.c \
	src/estate/proposal.c \
	src/estate/proposal.h \
	src/estate/proposal_check.c \
	src/estate/proposal_concerns.c \
	src/estate/proposal_write.c \
	src/estate/runbook.c src/estate/runbook.h \
	src/estate/silences.c src/estate/silences.h \
	src/estate/sudo_gate.c \
	src/estate/sudo_gate.h \
	src/estate/sudoers.c \
	src/estate/sudoers.h \
	src/estate/sudoers_allows.c \
	src/estate/sudoers_allows.h \
	src/estate/sudoers_install.c \
	src/estate/sudoers_install.h \
	src/estate/sudoers_match.c \
	src/estate/sudoers_match.h \
	src/estate/sudoers_read.c \
	src/estate/sudoers_read.h \
	src/estate/view.c \
	src/estate/view.h
