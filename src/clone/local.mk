libcore_a_SOURCES += \
	src/clone/clone.c src/clone/clone.h \
	src/clone/edit.c src/clone/edit.h \
	src/clone/rename.c src/clone/rename.h \
	src/clone/schemas.c src/clone/schemas.h
