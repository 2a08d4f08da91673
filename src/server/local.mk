libcore_a_SOURCES += \
	src/server/ask_agent.c src/server/ask_agent.h \
	src/server/ask_agent_rules.c \
	src/server/doctor.c \
	src/server/follow_log.c \
	src/server/enrol_keys.c \
	src/server/requests.c src/server/requests.h \
	src/server/server.c src/server/server.h \
	src/server/silence_requests.c \
	src/server/trust_host_key.c \
	src/server/change/change.c src/server/change/change.h \
	src/server/change/explain_policy.c \
	src/server/change/freeze.c \
	src/server/change/queue/order.c src/server/change/queue/order.h \
	src/server/change/queue/queue.c src/server/change/queue/queue.h \
	src/server/change/apply/apply.c src/server/change/apply/apply.h \
	src/server/change/apply/events.c \
	src/server/change/apply/internal.h \
	src/server/change/apply/copy.c src/server/change/apply/copy.h \
	src/server/change/apply/file_text.c src/server/change/apply/file_text.h \
	src/server/change/apply/jobs.c src/server/change/apply/jobs.h \
	src/server/change/apply/rollback_timer.c src/server/change/apply/rollback_timer.h \
	src/server/change/apply/reboots.c src/server/change/apply/reboots.h \
	src/server/change/apply/request.c src/server/change/apply/request.h \
	src/server/change/apply/regression_scope.c src/server/change/apply/regression_scope.h \
	src/server/change/apply/targets.c src/server/change/apply/targets.h \
	src/server/change/apply/waves.c src/server/change/apply/waves.h \
	src/server/change/approval/approval.c \
	src/server/change/approval/drift_warnings.c \
	src/server/change/approval/permits.c \
	src/server/change/approval/rejections.c src/server/change/approval/rejections.h \
	src/server/change/approval/unprobed.c src/server/change/approval/unprobed.h \
	src/server/change/approval/rehearsals.c src/server/change/approval/rehearsals.h \
	src/server/change/approval/untestable.c src/server/change/approval/untestable.h \
	src/server/change/approval/review.c src/server/change/approval/review.h \
	src/server/change/approval/schedule.c \
	src/server/change/approval/verdict.c \
	src/server/change/auto/auto.c src/server/change/auto/auto.h \
	src/server/change/auto/request.c \
	src/server/change/auto/rest_of_update.c src/server/change/auto/rest_of_update.h \
	src/server/change/auto_rule/updates.c \
	src/server/change/auto_rule/auto_rule.h \
	src/server/change/auto_rule/history.c \
	src/server/change/auto_rule/object.c \
	src/server/change/auto_rule/report.c \
	src/server/change/auto_rule/stop.c \
	src/server/change/inspect/browse.c \
	src/server/change/inspect/held_output.c src/server/change/inspect/held_output.h \
	src/server/change/inspect/inspect.c src/server/change/inspect/inspect.h \
	src/server/change/inspect/logs.c \
	src/server/change/inspect/question.c src/server/change/inspect/question.h \
	src/server/change/policy/backups.c \
	src/server/change/policy/boundary.c \
	src/server/change/policy/internal.h \
	src/server/change/policy/downtime.c \
	src/server/change/policy/left_behind.c \
	src/server/change/policy/limits.c \
	src/server/change/policy/policy.c src/server/change/policy/policy.h \
	src/server/change/policy/review_rollback.c \
	src/server/change/policy/review_summary.c \
	src/server/change/policy/review_text.c \
	src/server/change/policy/rights.c \
	src/server/change/policy/rollback_lockout.c \
	src/server/change/policy/step.c \
	src/server/change/propose/admit.c src/server/change/propose/admit.h \
	src/server/change/propose/adopt_step.c \
	src/server/change/propose/add_implied_steps.c \
	src/server/change/propose/widen_boundary.c src/server/change/propose/widen_boundary.h \
	src/server/change/propose/compose_images.c src/server/change/propose/compose_images.h \
	src/server/change/propose/edit.c \
	src/server/change/propose/kept_text.c src/server/change/propose/kept_text.h \
	src/server/change/propose/leave_out.c src/server/change/propose/leave_out.h \
	src/server/change/propose/offers.c src/server/change/propose/offers.h \
	src/server/change/propose/options.c \
	src/server/change/propose/propose.c src/server/change/propose/propose.h \
	src/server/change/propose/repo_steps.c \
	src/server/change/propose/restore.c \
	src/server/change/propose/restore_step.c \
	src/server/change/propose/move_step.c \
	src/server/change/propose/projects.c src/server/change/propose/projects.h \
	src/server/change/propose/recover_step.c \
	src/server/change/propose/revert.c \
	src/server/change/propose/revert_choice.c src/server/change/propose/revert_choice.h \
	src/server/change/propose/later_changes.c src/server/change/propose/later_changes.h \
	src/server/change/propose/skip_versions.c src/server/change/propose/skip_versions.h \
	src/server/change/propose/shorthand.c \
	src/server/change/run/backup_job.c src/server/change/run/backup_job.h \
	src/server/change/run/commit.c src/server/change/run/commit.h \
	src/server/change/run/expected_changes.c src/server/change/run/expected_changes.h \
	src/server/change/run/file_references.c src/server/change/run/file_references.h \
	src/server/change/apply/file_diffs.c src/server/change/apply/file_diffs.h \
	src/server/change/run/image_edits.c src/server/change/run/image_edits.h \
	src/server/change/run/update_references.c src/server/change/run/update_references.h \
	src/server/change/run/progress.c src/server/change/run/progress.h \
	src/server/change/run/reach.c src/server/change/run/reach.h \
	src/server/change/run/repairs.c src/server/change/run/repairs.h \
	src/server/change/run/resume.c \
	src/server/change/run/late_failures.c src/server/change/run/late_failures.h \
	src/server/change/run/pages.c src/server/change/run/pages.h \
	src/server/change/run/regression_items.c src/server/change/run/regression_items.h \
	src/server/change/run/moved.c src/server/change/run/moved.h \
	src/server/change/run/retired.c src/server/change/run/retired.h \
	src/server/change/run/regressions.c \
	src/server/change/run/verify_login.c \
	src/server/change/run/ask_approver.c \
	src/server/change/run/run.c src/server/change/run/run.h \
	src/server/change/run/verify.c \
	src/server/change/state/binding.c \
	src/server/change/state/facts.c \
	src/server/change/state/failures.c \
	src/server/change/state/offer_record.c src/server/change/state/offer_record.h \
	src/server/change/state/old_values.c src/server/change/state/old_values.h \
	src/server/change/state/program_hashes.c src/server/change/state/program_hashes.h \
	src/server/change/state/restores.c \
	src/server/change/state/state.c src/server/change/state/state.h \
	src/server/notify/alerts.c src/server/notify/alerts.h \
	src/server/notify/compose.c src/server/notify/compose.h \
	src/server/notify/decide.c src/server/notify/decide.h \
	src/server/notify/explain.c \
	src/server/notify/items.c src/server/notify/items.h \
	src/server/notify/problem.c src/server/notify/problem.h \
	src/server/notify/silence_timer.c src/server/notify/silence_timer.h \
	src/server/notify/waiting_proposals.c src/server/notify/waiting_proposals.h \
	src/server/notify/watchdog.c src/server/notify/watchdog.h \
	src/server/notify/deliver/delivery.c src/server/notify/deliver/delivery.h \
	src/server/notify/deliver/document.c src/server/notify/deliver/document.h \
	src/server/notify/deliver/heartbeat.c src/server/notify/deliver/heartbeat.h \
	src/server/notify/deliver/outbox.c src/server/notify/deliver/outbox.h \
	src/server/notify/deliver/payload.c src/server/notify/deliver/payload.h \
	src/server/notify/deliver/secret_file.c src/server/notify/deliver/secret_file.h \
	src/server/repo/accept_requests.c \
	src/server/repo/accepted.c src/server/repo/accepted.h \
	src/server/repo/adopt.c src/server/repo/adopt.h \
	src/server/repo/commit.c src/server/repo/commit.h \
	src/server/repo/commit_text.c \
	src/server/repo/docs.c src/server/repo/docs.h \
	src/server/repo/incoming.c src/server/repo/incoming.h \
	src/server/repo/log.c src/server/repo/log.h \
	src/server/repo/load.c src/server/repo/load.h \
	src/server/repo/adopt_scope.c src/server/repo/adopt_scope.h \
	src/server/repo/exposed.c src/server/repo/exposed.h \
	src/server/repo/own_changes.c src/server/repo/own_changes.h \
	src/server/repo/record.c src/server/repo/record.h \
	src/server/repo/remote.c src/server/repo/remote.h \
	src/server/repo/signature.c src/server/repo/signature.h \
	src/server/socket/check_permissions.c src/server/socket/check_permissions.h \
	src/server/socket/ratelimit.c src/server/socket/ratelimit.h \
	src/server/socket/socket.c src/server/socket/socket.h \
	src/server/state/agent_identity.c src/server/state/agent_identity.h \
	src/server/state/audit.c src/server/state/audit.h \
	src/server/state/core.c src/server/state/core.h \
	src/server/state/host_keys.c src/server/state/host_keys.h \
	src/server/state/lost_key.c src/server/state/lost_key.h \
	src/server/state/serve_file.c src/server/state/serve_file.h \
	src/server/state/snapshot.c src/server/state/snapshot.h \
	src/server/state/ssh_agents.c src/server/state/ssh_agents.h \
	src/server/sweep/batch.c src/server/sweep/batch.h src/server/sweep/batch_spec.h \
	src/server/sweep/batch_store.c src/server/sweep/batch_store.h \
	src/server/sweep/check_run.c \
	src/server/sweep/collect.c src/server/sweep/collect.h \
	src/server/sweep/frame.c src/server/sweep/frame.h \
	src/server/sweep/known_params.c src/server/sweep/known_params.h \
	src/server/sweep/package_log.c src/server/sweep/package_log.h \
	src/server/sweep/reachable.c src/server/sweep/reachable.h \
	src/server/sweep/recheck.c \
	src/server/sweep/schedule.c src/server/sweep/schedule.h \
	src/server/sweep/sweep.c src/server/sweep/sweep.h \
	src/server/sweep/watch.c src/server/sweep/watch.h

# `opsdeck setup` and `opsdeck site join` make what these units need, and start them.
systemdunitdir = $(prefix)/lib/systemd/system
nodist_systemdunit_DATA = data/opsdeck.service data/opsdeck-site.service
CLEANFILES += $(nodist_systemdunit_DATA)
EXTRA_DIST += $(nodist_systemdunit_DATA:=.in)
data/%.service: data/%.service.in Makefile
	@$(MKDIR_P) data
	$(AM_V_GEN)sed 's|@bindir[@]|$(bindir)|' $< >$@
