update-table: opsdeck$(EXEEXT)
	sh $(srcdir)/checks/table.sh ./opsdeck$(EXEEXT)
.PHONY: update-table
