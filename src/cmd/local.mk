bin_PROGRAMS += opsdeck
opsdeck_SOURCES = src/main.c
opsdeck_LDADD = libui.a libcore.a $(CORE_LIBS) $(NCURSESW_LIBS)
libcore_a_SOURCES += \
	src/cmd/cmd.h \
	src/cmd/complete.c \
	src/cmd/help.c \
	src/cmd/main.c \
	src/cmd/parse.c \
	src/cmd/table.c \
	src/cmd/change/drift_adopt.c \
	src/cmd/change/freeze.c \
	src/cmd/change/policy.c \
	src/cmd/change/proposal_close.c \
	src/cmd/change/proposal_list.c \
	src/cmd/change/proposal_new.c \
	src/cmd/change/proposal_review.c \
	src/cmd/change/silence.c \
	src/cmd/check/check.c src/cmd/check/check.h \
	src/cmd/check/lint.c \
	src/cmd/check/list.c \
	src/cmd/check/new.c \
	src/cmd/check/record.c src/cmd/check/record.h \
	src/cmd/check/run.c \
	src/cmd/check/table.c \
	src/cmd/check/test.c \
	src/cmd/common/common.c src/cmd/common/common.h \
	src/cmd/common/options.c src/cmd/common/options.h \
	src/cmd/common/paths.c src/cmd/common/paths.h \
	src/cmd/common/private.c src/cmd/common/private.h \
	src/cmd/estate/host_enrol.c \
	src/cmd/estate/host_rights.c \
	src/cmd/estate/host_sudoers.c \
	src/cmd/estate/host_trust.c \
	src/cmd/estate/init.c \
	src/cmd/estate/repo_accept.c \
	src/cmd/estate/repo_edit.c \
	src/cmd/estate/repo_incoming.c \
	src/cmd/estate/repo_validate.c \
	src/cmd/server/agent_ask.c \
	src/cmd/server/agent_mcp.c \
	src/cmd/server/audit.c \
	src/cmd/server/backup.c \
	src/cmd/server/info.c \
	src/cmd/server/notify_explain.c \
	src/cmd/server/notify_test.c \
	src/cmd/server/post.c \
	src/cmd/server/run.c \
	src/cmd/server/setup.c \
	src/cmd/server/site.c \
	src/cmd/server/stop.c \
	src/cmd/server/worker.c \
	src/cmd/show/briefing.c \
	src/cmd/show/demo.c \
	src/cmd/show/diff.c \
	src/cmd/show/findings.c \
	src/cmd/show/get.c \
	src/cmd/show/history.c \
	src/cmd/show/logs.c \
	src/cmd/show/metrics.c \
	src/cmd/show/prometheus.c \
	src/cmd/show/show.h \
	src/cmd/show/status.c \
	src/cmd/show/sweep.c
