libcore_a_SOURCES += \
	src/enrol/boundary.c \
	src/enrol/commit.c \
	src/enrol/declare.c \
	src/enrol/enrol.c src/enrol/enrol.h \
	src/enrol/fetch.c src/enrol/fetch.h \
	src/enrol/hosts.c \
	src/enrol/install.c \
	src/enrol/login.c \
	src/enrol/logins.c \
	src/enrol/own_ssh.c src/enrol/own_ssh.h \
	src/enrol/own_sudo.c src/enrol/own_sudo.h \
	src/enrol/permit.c src/enrol/permit.h \
	src/enrol/plan.c \
	src/enrol/remove.c \
	src/enrol/rename.c \
	src/enrol/steps.h \
	src/enrol/summary.c \
	src/enrol/survey.c
