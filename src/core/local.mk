libcore_a_SOURCES += \
	src/core/audit.c src/core/audit.h \
	src/core/core.c src/core/core.h \
	src/core/refs.c src/core/refs.h \
	src/core/roles.c src/core/roles.h \
	src/core/separation.c src/core/separation.h \
	src/core/ssh_agents.c src/core/ssh_agents.h
