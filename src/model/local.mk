libcore_a_SOURCES += \
	src/model/change.c src/model/change.h \
	src/model/auto_state.c src/model/auto_state.h \
	src/model/agent_files.c src/model/agent_files.h \
	src/model/alert.c src/model/alert.h \
	src/model/as_root.c src/model/as_root.h \
	src/model/cause.c src/model/cause.h \
	src/model/channel.c src/model/channel.h \
	src/model/check.c src/model/check.h \
	src/model/finding.c src/model/finding.h \
	src/model/forecast.c src/model/forecast.h \
	src/model/hop.c src/model/hop.h \
	src/model/host.c src/model/host.h \
	src/model/hours.c src/model/hours.h \
	src/model/message.c src/model/message.h \
	src/model/names.h \
	src/model/package.c src/model/package.h \
	src/model/outage.c src/model/outage.h \
	src/model/proposal.c src/model/proposal.h \
	src/model/request.c src/model/request.h \
	src/model/series.c src/model/series.h \
	src/model/sample.c src/model/sample.h \
	src/model/silence.c src/model/silence.h \
	src/model/snapshot.c src/model/snapshot.h \
	src/model/summary.c src/model/summary.h \
	src/model/target.c src/model/target.h \
	src/model/view.c src/model/view.h
