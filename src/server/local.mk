libcore_a_SOURCES += \
	src/server/ask.c src/server/ask.h \
	src/server/ask_rules.c \
	src/server/keys.c \
	src/server/requests.c src/server/requests.h \
	src/server/server.c src/server/server.h \
	src/server/silence.c \
	src/server/trust.c

# `opsdeck setup` and `opsdeck site join` make what these units need, and start them.
systemdunitdir = $(prefix)/lib/systemd/system
nodist_systemdunit_DATA = data/opsdeck.service data/opsdeck-site.service
CLEANFILES += $(nodist_systemdunit_DATA)
EXTRA_DIST += $(nodist_systemdunit_DATA:=.in)
data/%.service: data/%.service.in Makefile
	@$(MKDIR_P) data
	$(AM_V_GEN)sed 's|@bindir[@]|$(bindir)|' $< >$@
