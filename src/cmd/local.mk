bin_PROGRAMS += opsdeck
opsdeck_SOURCES = src/main.c
opsdeck_LDADD = libui.a libcore.a $(CORE_LIBS) $(NCURSESW_LIBS)
libcore_a_SOURCES += \
	src/cmd/cmd.h \
	src/cmd/complete.c \
	src/cmd/main.c \
	src/cmd/parse.c \
	src/cmd/table.c \
	src/cmd/change/accept.c \
	src/cmd/change/adopt.c \
	src/cmd/change/incoming.c \
	src/cmd/change/policy.c \
	src/cmd/change/proposals.c \
	src/cmd/change/propose.c \
	src/cmd/change/review.c \
	src/cmd/change/silence.c \
	src/cmd/change/withdraw.c \
	src/cmd/check/check.c src/cmd/check/check.h \
	src/cmd/check/lint.c \
	src/cmd/check/new.c \
	src/cmd/check/record.c src/cmd/check/record.h \
	src/cmd/check/run.c \
	src/cmd/check/table.c \
	src/cmd/check/test.c \
	src/cmd/common/common.c src/cmd/common/common.h \
	src/cmd/common/options.c src/cmd/common/options.h \
	src/cmd/common/paths.c src/cmd/common/paths.h \
	src/cmd/common/private.c src/cmd/common/private.h \
	src/cmd/estate/check_config.c \
	src/cmd/estate/enrol.c \
	src/cmd/estate/init.c \
	src/cmd/estate/sudoers.c \
	src/cmd/estate/trust.c \
	src/cmd/server/audit.c \
	src/cmd/server/info.c \
	src/cmd/server/mcp.c \
	src/cmd/server/notify_explain.c \
	src/cmd/server/notify_test.c \
	src/cmd/server/post.c \
	src/cmd/server/serve.c \
	src/cmd/server/setup.c \
	src/cmd/server/stop.c \
	src/cmd/server/worker.c \
	src/cmd/show/briefing.c \
	src/cmd/show/demo.c \
	src/cmd/show/diff.c \
	src/cmd/show/export.c \
	src/cmd/show/findings.c \
	src/cmd/show/log.c \
	src/cmd/show/look.c \
	src/cmd/show/metrics.c \
	src/cmd/show/status.c \
	src/cmd/show/sweep.c
