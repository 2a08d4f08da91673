libcore_a_SOURCES += \
	src/access/audit.c src/access/audit.h \
	src/access/roles.c src/access/roles.h \
	src/access/separation.c src/access/separation.h
