libcore_a_SOURCES += \
	src/client/briefing.c src/client/briefing.h \
	src/client/briefing_drills.c src/client/briefing_forecasts.c \
	src/client/client.c src/client/client.h \
	src/client/proposal_set.c src/client/proposal_set.h \
	src/client/report.c src/client/report.h \
	src/client/sign.c src/client/sign.h \
	src/client/start.c \
	src/client/wire.c src/client/wire.h
