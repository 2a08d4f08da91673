libcore_a_SOURCES += \
	src/agent/call.c src/agent/call.h \
	src/agent/mcp.c src/agent/mcp.h \
	src/agent/recon.c src/agent/recon.h \
	src/agent/stdio.c \
	src/agent/tool_estate.c \
	src/agent/tool_findings.c \
	src/agent/tool_propose.c \
	src/agent/tool_repo.c \
	src/agent/tools.c src/agent/tools.h
