libcore_a_SOURCES += \
	src/core/agent.c \
	src/core/agent.h \
	src/core/audit.c \
	src/core/audit.h \
	src/core/core.c \
	src/core/core.h \
	src/core/fair.c \
	src/core/fair.h \
	src/core/gate.c \
	src/core/gate.h \
	src/core/incoming.c \
	src/core/incoming.h \
	src/core/refs.c \
	src/core/refs.h \
	src/core/remote.c \
	src/core/remote.h \
	src/core/roles.c \
	src/core/roles.h \
	src/core/socket.c \
	src/core/socket.h \
	src/core/ssh_agents.c \
	src/core/ssh_agents.h
