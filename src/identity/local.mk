libcore_a_SOURCES += \
	src/identity/roles.c src/identity/roles.h \
	src/identity/separation.c src/identity/separation.h
