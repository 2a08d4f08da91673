libcore_a_SOURCES += \
	src/config/affected_checks.c src/config/affected_checks.h \
	src/config/estate.c src/config/estate.h src/config/estate_source.h \
	src/config/estate_datadir.c src/config/load_catalogue.c src/config/load_estate.c \
	src/config/loading.c src/config/loading.h \
	src/config/finding_json.c src/config/finding_json.h \
	src/config/known_names.c src/config/known_names.h \
	src/config/load.c src/config/load.h \
	src/config/manifest.c src/config/manifest.h \
	src/config/note.c src/config/note.h \
	src/config/notify_rules.c src/config/notify_rules.h \
	src/config/policy.c src/config/policy.h \
	src/config/policy_reach.c src/config/policy_reach.h \
	src/config/typos.c src/config/typos.h \
	src/config/references.c src/config/references.h \
	src/config/roles.c src/config/roles.h \
	src/config/runbook.c src/config/runbook.h \
	src/config/exceptions.c src/config/exceptions.h \
	src/config/upgrade.c src/config/upgrade.h \
	src/config/check/argv.c src/config/check/argv.h \
	src/config/check/check.c src/config/check/check.h \
	src/config/check/columns.c src/config/check/columns.h \
	src/config/check/commands.c src/config/check/commands.h \
	src/config/check/limits.c src/config/check/limits.h \
	src/config/check/params.c src/config/check/params.h \
	src/config/fleet/edit.c src/config/fleet/edit.h \
	src/config/fleet/validate.c src/config/fleet/validate.h \
	src/config/fleet/fleet.c src/config/fleet/fleet.h \
	src/config/fleet/settings.c src/config/fleet/settings.h \
	src/config/gate/gate.c src/config/gate/gate.h \
	src/config/gate/install.c src/config/gate/install.h \
	src/config/proposal/match_finding.c \
	src/config/proposal/condense.c src/config/proposal/condense.h \
	src/config/proposal/set_row.c src/config/proposal/set_row.h \
	src/config/proposal/fold_review.c src/config/proposal/fold_review.h \
	src/config/proposal/job.c src/config/proposal/job.h \
	src/config/proposal/loose_form.c src/config/proposal/loose_form.h \
	src/config/proposal/normalize_step.c src/config/proposal/normalize_step.h \
	src/config/proposal/plan.c src/config/proposal/plan.h \
	src/config/proposal/proposal.c src/config/proposal/proposal.h \
	src/config/proposal/review.c src/config/proposal/review.h \
	src/config/proposal/rollback.c \
	src/config/proposal/step_subject.c src/config/proposal/step_subject.h \
	src/config/proposal/validate.c \
	src/config/proposal/write.c \
	src/config/runner/boundary.c src/config/runner/boundary.h \
	src/config/runner/load_step_facts.c src/config/runner/load_step_facts.h \
	src/config/runner/load_step_type.c src/config/runner/load_step_type.h \
	src/config/runner/files.c src/config/runner/files.h \
	src/config/runner/runner.h \
	src/config/sudo/read.c src/config/sudo/read.h \
	src/config/sudo/sudoers.c src/config/sudo/sudoers.h
