libcore_a_SOURCES += \
	src/store/handle.c \
	src/store/internal.h \
	src/store/lock.c src/store/lock.h \
	src/store/past.c src/store/past.h \
	src/store/read.h \
	src/store/replica.c src/store/replica.h \
	src/store/schema.c src/store/schema.h \
	src/store/write.h \
	src/store/changes/audit.c src/store/changes/audit.h \
	src/store/changes/auto.c src/store/changes/auto.h \
	src/store/changes/docs.c \
	src/store/changes/log.c \
	src/store/changes/memory.c src/store/changes/memory.h \
	src/store/changes/proposal.c \
	src/store/changes/topic.c src/store/changes/topic.h \
	src/store/findings/alert.c src/store/findings/alert.h \
	src/store/findings/blame.c src/store/findings/blame.h \
	src/store/findings/briefing.c src/store/findings/briefing.h \
	src/store/findings/event.c \
	src/store/findings/finding.c \
	src/store/findings/fleet.c \
	src/store/findings/history.c \
	src/store/findings/outbox.c src/store/findings/outbox.h \
	src/store/findings/pack.c src/store/findings/pack.h \
	src/store/findings/quotes.c \
	src/store/findings/sample.c \
	src/store/findings/series.c \
	src/store/findings/series_list.c \
	src/store/findings/silence_scope.c src/store/findings/silence_scope.h \
	src/store/findings/silence_effect.c \
	src/store/findings/snapshot.c \
	src/store/findings/transition.c \
	src/store/sites/export.c src/store/sites/export.h \
	src/store/sites/mirror.c src/store/sites/mirror.h \
	src/store/sites/record.c src/store/sites/record.h
