# The man pages. man/generate replaces lines such as @COMMANDS@ in a page; scdoc makes roff of it.
man_MANS = \
	man/opsdeck.1 \
	man/opsdeck-check.5 \
	man/opsdeck-cockpit.5 \
	man/opsdeck-fleet.5 \
	man/opsdeck-notify.5 \
	man/opsdeck-policy.5 \
	man/opsdeck-proposal.5 \
	man/opsdeck-repo.5 \
	man/opsdeck-serve.5 \
	man/opsdeck-silences.5 \
	man/opsdeck-step.5 \
	man/opsdeck-mcp.7 \
	man/opsdeck-runner.7 \
	man/opsdeck-security.7
CLEANFILES += $(man_MANS)
EXTRA_DIST += $(man_MANS:=.scd)

noinst_PROGRAMS += man/generate
man_generate_LDADD = libui.a libcore.a $(CORE_LIBS)

# A first line of '\" t tells man that the page may have tables. scdoc does not write it.
$(man_MANS): %: %.scd man/generate$(EXEEXT) $(wildcard $(srcdir)/steps/*.yml)
	$(AM_V_GEN)$(EMULATOR) man/generate$(EXEEXT) $(srcdir) <$< >$@.in && printf '%s\n' "'\\\" t" >$@.tmp && \
		$(SCDOC) <$@.in >>$@.tmp && rm $@.in && mv $@.tmp $@

# For tests/program/guide.bats.
check_PROGRAMS += tests/tools/parse_command
tests_tools_parse_command_LDADD = libcore.a $(CORE_LIBS)
