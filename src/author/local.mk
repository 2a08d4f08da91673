libcore_a_SOURCES += \
	src/author/folder.c src/author/folder.h \
	src/author/lint.c src/author/lint.h \
	src/author/sample.c src/author/sample.h \
	src/author/skeleton.c src/author/skeleton.h \
	src/author/table.c src/author/table.h \
	src/author/test.c src/author/test.h

# The files of `opsdeck check new`, as a C string.
src/author/skeleton.inc: src/author/skeleton.txt
	$(AM_V_GEN)$(MKDIR_P) src/author && sed -e 's/[\\"]/\\&/g' -e 's/.*/"&\\n"/' $(srcdir)/src/author/skeleton.txt >$@.tmp && mv $@.tmp $@
src/author/skeleton.$(OBJEXT): src/author/skeleton.inc
CLEANFILES += src/author/skeleton.inc
EXTRA_DIST += src/author/skeleton.txt
