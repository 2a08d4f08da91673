libcore_a_SOURCES += \
	src/estate/concern.c src/estate/concern.h \
	src/estate/estate.c src/estate/estate.h \
	src/estate/finding.c src/estate/finding.h \
	src/estate/known.c src/estate/known.h \
	src/estate/manifest.c src/estate/manifest.h \
	src/estate/note.c src/estate/note.h \
	src/estate/notify_rules.c src/estate/notify_rules.h \
	src/estate/policy.c src/estate/policy.h \
	src/estate/policy_edit.c \
	src/estate/references.c src/estate/references.h \
	src/estate/runbook.c src/estate/runbook.h \
	src/estate/silences.c src/estate/silences.h \
	src/estate/check/argv.c src/estate/check/argv.h \
	src/estate/check/check.c src/estate/check/check.h \
	src/estate/check/columns.c src/estate/check/columns.h \
	src/estate/check/limits.c src/estate/check/limits.h \
	src/estate/check/params.c src/estate/check/params.h \
	src/estate/fleet/edit.c src/estate/fleet/edit.h \
	src/estate/fleet/fit.c src/estate/fleet/fit.h \
	src/estate/fleet/fleet.c src/estate/fleet/fleet.h \
	src/estate/fleet/jump.c src/estate/fleet/jump.h \
	src/estate/fleet/settings.c src/estate/fleet/settings.h \
	src/estate/gate/gate.c src/estate/gate/gate.h \
	src/estate/gate/install.c src/estate/gate/install.h \
	src/estate/proposal/concerns.c \
	src/estate/proposal/fold.c src/estate/proposal/fold.h \
	src/estate/proposal/job.c src/estate/proposal/job.h \
	src/estate/proposal/plan.c src/estate/proposal/plan.h \
	src/estate/proposal/proposal.c src/estate/proposal/proposal.h \
	src/estate/proposal/review.c src/estate/proposal/review.h \
	src/estate/proposal/rollback.c \
	src/estate/proposal/validate.c \
	src/estate/proposal/write.c \
	src/estate/runner/boundary.c src/estate/runner/boundary.h \
	src/estate/runner/kind.c src/estate/runner/kind.h \
	src/estate/runner/runner.c src/estate/runner/runner.h \
	src/estate/sudo/read.c src/estate/sudo/read.h \
	src/estate/sudo/sudoers.c src/estate/sudo/sudoers.h
