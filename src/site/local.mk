libcore_a_SOURCES += \
	src/site/database.c src/site/database.h \
	src/site/publish.c src/site/publish.h \
	src/site/pull.c src/site/pull.h \
	src/site/site.c src/site/site.h
