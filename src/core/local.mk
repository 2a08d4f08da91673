libcore_a_SOURCES += \
	src/core/agent_identity.c src/core/agent_identity.h \
	src/core/core.c src/core/core.h \
	src/core/ssh_agents.c src/core/ssh_agents.h
