libcore_a_SOURCES += \
	src/server/ask.c src/server/ask.h \
	src/server/ask_rules.c \
	src/server/keys.c \
	src/server/requests.c src/server/requests.h \
	src/server/server.c src/server/server.h \
	src/server/silence.c \
	src/server/trust.c

# `opsdeck setup` makes what the unit needs, and starts it.
systemdunitdir = $(prefix)/lib/systemd/system
nodist_systemdunit_DATA = data/opsdeck.service
CLEANFILES += data/opsdeck.service
EXTRA_DIST += data/opsdeck.service.in
data/opsdeck.service: data/opsdeck.service.in Makefile
	@$(MKDIR_P) data
	$(AM_V_GEN)sed 's|@bindir[@]|$(bindir)|' $(srcdir)/data/opsdeck.service.in >$@
