libcore_a_SOURCES += \
	src/cli/cmd.h \
	src/cli/complete.c \
	src/cli/help.c \
	src/cli/main.c \
	src/cli/parse.c \
	src/cli/command_table.c \
	src/cli/check/directory.c src/cli/check/directory.h \
	src/cli/check/lint.c src/cli/check/lint.h \
	src/cli/check/sample.c src/cli/check/sample.h \
	src/cli/check/sample_files.c src/cli/check/sample_files.h \
	src/cli/check/skeleton.c src/cli/check/skeleton.h \
	src/cli/check/table.c src/cli/check/table.h \
	src/cli/check/test.c src/cli/check/test.h \
	src/cli/commands/change/drift_adopt.c \
	src/cli/commands/change/decide.h \
	src/cli/commands/change/approval.c \
	src/cli/commands/change/decide_commits.c \
	src/cli/commands/change/decide_hosts.c \
	src/cli/commands/change/decide_key.c \
	src/cli/commands/change/decide_set.c \
	src/cli/commands/change/freeze.c \
	src/cli/commands/change/policy.c \
	src/cli/commands/change/proposal_close.c \
	src/cli/commands/change/proposal_list.c \
	src/cli/commands/change/proposal_new.c \
	src/cli/commands/change/proposal_review.c \
	src/cli/commands/change/silence.c \
	src/cli/commands/check/check.c src/cli/commands/check/check.h \
	src/cli/commands/check/lint.c \
	src/cli/commands/check/list.c \
	src/cli/commands/check/new.c \
	src/cli/commands/check/record.c src/cli/commands/check/record.h \
	src/cli/commands/check/run.c \
	src/cli/commands/check/table.c \
	src/cli/commands/check/test.c \
	src/cli/commands/fleet/host_enrol.c \
	src/cli/commands/fleet/host_rights.c \
	src/cli/commands/fleet/host_sudoers.c \
	src/cli/commands/fleet/init.c \
	src/cli/commands/fleet/repo_edit.c \
	src/cli/commands/fleet/repo_upgrade.c \
	src/cli/commands/fleet/repo_validate.c \
	src/cli/commands/server/agent_ask.c \
	src/cli/commands/server/agent_mcp.c \
	src/cli/commands/server/audit.c \
	src/cli/commands/server/backup.c \
	src/cli/commands/server/doctor.c \
	src/cli/commands/server/info.c \
	src/cli/commands/server/notify_explain.c \
	src/cli/commands/server/post.c \
	src/cli/commands/server/run.c \
	src/cli/commands/server/setup.c \
	src/cli/commands/server/site.c \
	src/cli/commands/server/stop.c \
	src/cli/commands/server/worker.c \
	src/cli/commands/show/briefing.c \
	src/cli/commands/show/demo.c \
	src/cli/commands/show/diff.c \
	src/cli/commands/show/findings.c \
	src/cli/commands/show/get.c \
	src/cli/commands/show/history.c \
	src/cli/commands/show/logs.c \
	src/cli/commands/show/metrics.c \
	src/cli/commands/show/prometheus.c \
	src/cli/commands/show/show.h \
	src/cli/commands/show/status.c \
	src/cli/commands/show/sweep.c \
	src/cli/common/common.c src/cli/common/common.h \
	src/cli/common/options.c src/cli/common/options.h \
	src/cli/common/paths.c src/cli/common/paths.h \
	src/cli/common/script_isolation.c src/cli/common/script_isolation.h \
	src/cli/console/console.c src/cli/console/console.h \
	src/cli/console/out_json.c \
	src/cli/console/out.c src/cli/console/out.h \
	src/cli/console/tool.c src/cli/console/tool.h \
	src/cli/demo/clock.c src/cli/demo/clock.h \
	src/cli/demo/commands.c src/cli/demo/commands.h \
	src/cli/demo/demo.c src/cli/demo/demo.h \
	src/cli/demo/directory.c src/cli/demo/directory.h \
	src/cli/demo/people.c src/cli/demo/people.h \
	src/cli/demo/story.c src/cli/demo/story.h \
	src/cli/demo/world.c src/cli/demo/world.h \
	src/cli/enrol/boundary.c \
	src/cli/enrol/commit.c \
	src/cli/enrol/declare_backups.c \
	src/cli/enrol/enrol.c src/cli/enrol/enrol.h \
	src/cli/enrol/fetch_secrets.c src/cli/enrol/fetch_secrets.h \
	src/cli/enrol/hosts.c \
	src/cli/enrol/install.c \
	src/cli/enrol/list_params.c \
	src/cli/enrol/operator_login.c \
	src/cli/enrol/server_logins.c \
	src/cli/enrol/own_ssh.c src/cli/enrol/own_ssh.h \
	src/cli/enrol/own_sudo.c src/cli/enrol/own_sudo.h \
	src/cli/enrol/permit.c src/cli/enrol/permit.h \
	src/cli/enrol/plan.c \
	src/cli/enrol/remove.c \
	src/cli/enrol/rename.c \
	src/cli/enrol/steps.h \
	src/cli/enrol/summary.c \
	src/cli/enrol/watch_mounted.c \
	src/cli/enrol/detect_software.c \
	src/cli/import/ansible.c src/cli/import/ansible.h src/cli/import/ansible_run.c \
	src/cli/import/hosts.c src/cli/import/hosts.h \
	src/cli/import/choose_checks.c src/cli/import/choose_checks.h \
	src/cli/import/sshconfig.c src/cli/import/sshconfig.h \
	src/cli/init/existing.c \
	src/cli/init/files.c src/cli/init/files.h \
	src/cli/init/init.c src/cli/init/init.h \
	src/cli/init/keys.c \
	src/cli/mcp/call.c src/cli/mcp/call.h \
	src/cli/mcp/mcp.c src/cli/mcp/mcp.h \
	src/cli/mcp/stdio.c \
	src/cli/mcp/tool_checks.c \
	src/cli/mcp/tool_overview.c \
	src/cli/mcp/tool_findings.c \
	src/cli/mcp/tool_inspect.c \
	src/cli/mcp/tool_propose.c \
	src/cli/mcp/tool_repo.c src/cli/mcp/tool_view.c \
	src/cli/mcp/tools.c src/cli/mcp/tools.h \
	src/cli/repo/clone.c src/cli/repo/clone.h \
	src/cli/repo/rename.c src/cli/repo/rename.h \
	src/cli/repo/schemas.c src/cli/repo/schemas.h \
	src/cli/setup/accounts.h \
	src/cli/setup/backup.c src/cli/setup/backup.h \
	src/cli/setup/channel.c src/cli/setup/channel.h \
	src/cli/setup/join.c src/cli/setup/join.h \
	src/cli/setup/retire.c src/cli/setup/retire.h \
	src/cli/setup/roles.c src/cli/setup/roles.h \
	src/cli/setup/run.c src/cli/setup/run.h \
	src/cli/setup/setup.c src/cli/setup/setup.h \
	src/cli/setup/steps.c src/cli/setup/steps.h \
	src/cli/setup/repo_access.c src/cli/setup/repo_access.h \
	src/cli/site/database.c src/cli/site/database.h \
	src/cli/site/publish.c src/cli/site/publish.h \
	src/cli/site/pull.c src/cli/site/pull.h \
	src/cli/site/site.c src/cli/site/site.h

bin_PROGRAMS += opsdeck
opsdeck_SOURCES = src/main.c
opsdeck_LDADD = libui.a libcore.a $(CORE_LIBS) $(NCURSESW_LIBS)

# The recording in README.md.
picture: tests/screens/with_pictures
	for theme in dark light; do \
		OPSDECK_DATADIR=$(abs_top_srcdir) $(srcdir)/tests/screens/record $$theme \
			>$(srcdir)/data/cockpit-$$theme.svg || exit 1; done
EXTRA_DIST += data/cockpit-dark.svg data/cockpit-light.svg
.PHONY: picture
