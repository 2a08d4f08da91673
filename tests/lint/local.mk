update-table: opsdeck$(EXEEXT)
	sh $(srcdir)/checks/table.sh ./opsdeck$(EXEEXT)
.PHONY: update-table

check_PROGRAMS += tests/tools/man_options
tests_tools_man_options_LDADD = libcore.a $(CORE_LIBS)
update-man: opsdeck tests/tools/man_options
	OPSDECK_SRCDIR=$(abs_top_srcdir) $(srcdir)/tests/lint/man.sh --update
.PHONY: update-man
