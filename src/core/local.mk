libcore_a_SOURCES += \
	src/core/agent_identity.c src/core/agent_identity.h \
	src/core/core.c src/core/core.h \
	src/core/host_keys.c src/core/host_keys.h \
	src/core/lost_key.c src/core/lost_key.h \
	src/core/snapshot.c src/core/snapshot.h \
	src/core/ssh_agents.c src/core/ssh_agents.h
