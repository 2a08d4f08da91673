libcore_a_SOURCES += \
	src/store/alert.c src/store/alert.h \
	src/store/audit.c src/store/audit.h \
	src/store/auto.c src/store/auto.h \
	src/store/copy.c src/store/copy.h \
	src/store/digest.c src/store/digest.h \
	src/store/docs.c \
	src/store/finding.c \
	src/store/fleet.c \
	src/store/handle.c \
	src/store/history.c \
	src/store/internal.h \
	src/store/lock.c src/store/lock.h \
	src/store/memory.c src/store/memory.h \
	src/store/outbox.c src/store/outbox.h \
	src/store/pack.c src/store/pack.h \
	src/store/proposal.c \
	src/store/read.h \
	src/store/schema.c src/store/schema.h \
	src/store/series.c \
	src/store/silence.c src/store/silence.h \
	src/store/silenced.c \
	src/store/snapshot.c \
	src/store/topic.c src/store/topic.h \
	src/store/transition.c \
	src/store/write.h
