libcore_a_SOURCES += \
	src/import/ansible.c src/import/ansible.h \
	src/import/detect.c src/import/detect.h \
	src/import/hosts.c src/import/hosts.h \
	src/import/scan_plan.c src/import/scan_plan.h \
	src/import/sshconfig.c src/import/sshconfig.h
