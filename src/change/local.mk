libcore_a_SOURCES += \
	src/change/change.c src/change/change.h \
	src/change/explain.c \
	src/change/apply/apply.c src/change/apply/apply.h \
	src/change/apply/events.c src/change/apply/internal.h \
	src/change/apply/jobs.c src/change/apply/jobs.h \
	src/change/apply/reboots.c src/change/apply/reboots.h \
	src/change/apply/lease.c src/change/apply/lease.h \
	src/change/apply/request.c src/change/apply/request.h \
	src/change/apply/targets.c src/change/apply/targets.h \
	src/change/apply/waves.c src/change/apply/waves.h \
	src/change/approval/approval.c \
	src/change/approval/drift.c \
	src/change/approval/permits.c \
	src/change/approval/rejections.c src/change/approval/rejections.h \
	src/change/approval/review.c src/change/approval/review.h \
	src/change/auto/auto.c src/change/auto/auto.h \
	src/change/auto/request.c \
	src/change/eligibility/eligibility.h \
	src/change/eligibility/history.c \
	src/change/eligibility/object.c \
	src/change/eligibility/report.c \
	src/change/eligibility/stop.c \
	src/change/inspect/held.c src/change/inspect/held.h \
	src/change/inspect/inspect.c src/change/inspect/inspect.h \
	src/change/inspect/logs.c \
	src/change/inspect/question.c src/change/inspect/question.h \
	src/change/policy/boundary.c \
	src/change/policy/internal.h \
	src/change/policy/limits.c \
	src/change/policy/policy.c src/change/policy/policy.h \
	src/change/policy/review_lead.c \
	src/change/policy/review_text.c \
	src/change/policy/rights.c \
	src/change/policy/step.c \
	src/change/propose/adopt_step.c \
	src/change/propose/complete.c \
	src/change/propose/edit.c \
	src/change/propose/options.c \
	src/change/propose/propose.c src/change/propose/propose.h \
	src/change/propose/repo_steps.c \
	src/change/propose/restore.c \
	src/change/propose/revert.c \
	src/change/propose/shorthand.c \
	src/change/run/commit.c \
	src/change/run/expect.c \
	src/change/run/follow.c \
	src/change/run/follow_files.c \
	src/change/run/login.c \
	src/change/run/own_login.c \
	src/change/run/run.c src/change/run/run.h \
	src/change/run/verify.c \
	src/change/state/binding.c \
	src/change/state/facts.c \
	src/change/state/programs.c src/change/state/programs.h \
	src/change/state/restores.c \
	src/change/state/state.c src/change/state/state.h
