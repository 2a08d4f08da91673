libcore_a_SOURCES += \
	src/opsrepo/accept.c \
	src/opsrepo/accepted.c src/opsrepo/accepted.h \
	src/opsrepo/adopt.c src/opsrepo/adopt.h \
	src/opsrepo/commit.c src/opsrepo/commit.h \
	src/opsrepo/commit_text.c \
	src/opsrepo/docs.c src/opsrepo/docs.h \
	src/opsrepo/incoming.c src/opsrepo/incoming.h \
	src/opsrepo/load.c src/opsrepo/load.h \
	src/opsrepo/own_changes.c src/opsrepo/own_changes.h \
	src/opsrepo/record.c src/opsrepo/record.h \
	src/opsrepo/remote.c src/opsrepo/remote.h \
	src/opsrepo/signature.c src/opsrepo/signature.h
