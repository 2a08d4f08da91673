bin_PROGRAMS += opsdeck
opsdeck_SOURCES = src/main.c
dist_man_MANS += opsdeck.1
opsdeck_LDADD = libui.a libcore.a $(CORE_LIBS) $(NCURSESW_LIBS)
libcore_a_SOURCES += \
	src/cmd/accept.c \
	src/cmd/adopt.c \
	src/cmd/adopt.h \
	src/cmd/ask.c \
	src/cmd/ask.h \
	src/cmd/audit.c \
	src/cmd/briefing.c \
	src/cmd/check_config.c \
	src/cmd/check_record.c src/cmd/check_record.h src/cmd/check_run.c \
	src/cmd/check_test.c \
	src/cmd/check_dir.c src/cmd/check_dir.h \
	src/cmd/check_lint.c src/cmd/check_new.c src/cmd/check_table.c \
	src/cmd/cmd.c src/cmd/cmd.h \
	src/cmd/demo.c \
	src/cmd/complete.c \
	src/cmd/diff.c \
	src/cmd/enrol.c src/cmd/enrol_int.h \
	src/cmd/enrol_commit.c src/cmd/enrol_hosts.c src/cmd/enrol_install.c \
	src/cmd/enrol_login.c src/cmd/enrol_plan.c \
	src/cmd/notify_explain.c \
	src/cmd/notify_test.c \
	src/cmd/own_ssh.c src/cmd/own_ssh.h src/cmd/own_sudo.c src/cmd/own_sudo.h \
	src/cmd/export.c \
	src/cmd/findings.c \
	src/cmd/incoming.c \
	src/cmd/incoming.h \
	src/cmd/info.c \
	src/cmd/init.c \
	src/cmd/init_ansible.c \
	src/cmd/init_ansible.h \
	src/cmd/init_files.c \
	src/cmd/init_files.h \
	src/cmd/init_fit.c \
	src/cmd/init_fit.h \
	src/cmd/init_keys.c \
	src/cmd/init_keys.h \
	src/cmd/init_ssh.c \
	src/cmd/init_ssh.h \
	src/cmd/mcp.c \
	src/cmd/metrics.c \
	src/cmd/log.c \
	src/cmd/look.c \
	src/cmd/main.c \
	src/cmd/options.c src/cmd/options.h \
	src/cmd/out.c \
	src/cmd/out.h \
	src/cmd/parse.c \
	src/cmd/place.c \
	src/cmd/place.h \
	src/cmd/policy.c \
	src/cmd/post.c \
	src/cmd/private.c \
	src/cmd/private.h \
	src/cmd/proposals.c \
	src/cmd/propose.c \
	src/cmd/review.c \
	src/cmd/serve.c \
	src/cmd/setup.c \
	src/cmd/setup_roles.c src/cmd/setup_roles.h \
	src/cmd/setup_steps.c src/cmd/setup_steps.h \
	src/cmd/setup_text.c src/cmd/setup_text.h \
	src/cmd/silence.c \
	src/cmd/status.c \
	src/cmd/stop.c \
	src/cmd/sudoers.c \
	src/cmd/sweep.c \
	src/cmd/table.c \
	src/cmd/tool.c src/cmd/tool.h \
	src/cmd/trust.c \
	src/cmd/withdraw.c \
	src/cmd/worker.c \
	src/cmd/worktree.c \
	src/cmd/worktree.h
