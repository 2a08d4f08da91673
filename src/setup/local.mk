libcore_a_SOURCES += \
	src/setup/backup.c src/setup/backup.h \
	src/setup/accounts.h \
	src/setup/channel.c src/setup/channel.h \
	src/setup/join.c src/setup/join.h \
	src/setup/roles.c src/setup/roles.h \
	src/setup/run.c src/setup/run.h \
	src/setup/setup.c src/setup/setup.h \
	src/setup/steps.c src/setup/steps.h \
	src/setup/text.c src/setup/text.h
