libcore_a_SOURCES += \
	src/mcp/call.c src/mcp/call.h \
	src/mcp/mcp.c src/mcp/mcp.h \
	src/mcp/report.c src/mcp/report.h \
	src/mcp/stdio.c \
	src/mcp/tool_checks.c \
	src/mcp/tool_estate.c \
	src/mcp/tool_findings.c \
	src/mcp/tool_inspect.c \
	src/mcp/tool_propose.c \
	src/mcp/tool_repo.c \
	src/mcp/tools.c src/mcp/tools.h
