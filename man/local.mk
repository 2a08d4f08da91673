# The man pages. man/generate replaces lines such as @COMMANDS@ in a page; scdoc makes roff of it.
man_MANS = \
	man/opsdeck.1
CLEANFILES += $(man_MANS)
EXTRA_DIST += $(man_MANS:=.scd)

noinst_PROGRAMS += man/generate
man_generate_LDADD = libui.a libcore.a $(CORE_LIBS)

$(man_MANS): %: %.scd man/generate$(EXEEXT)
	$(AM_V_GEN)man/generate$(EXEEXT) <$< >$@.in && $(SCDOC) <$@.in >$@.tmp && \
		rm $@.in && mv $@.tmp $@
