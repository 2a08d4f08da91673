libcore_a_SOURCES += \
	src/init/ansible.c src/init/ansible.h \
	src/init/existing.c \
	src/init/files.c src/init/files.h \
	src/init/fit.c src/init/fit.h \
	src/init/init.c src/init/init.h \
	src/init/keys.c \
	src/init/ssh.c src/init/ssh.h
