libcore_a_SOURCES += \
	src/codec/fields.c src/codec/fields.h \
	src/codec/diff.c src/codec/diff.h \
	src/codec/doc.c src/codec/doc.h \
	src/codec/json.c src/codec/json.h \
	src/codec/knownhosts.c src/codec/knownhosts.h \
	src/codec/load.c src/codec/load.h \
	src/codec/markdown.c src/codec/markdown.h \
	src/codec/redact.c src/codec/redact.h \
	src/codec/redact_argument.c \
	src/codec/redact_file.c \
	src/codec/redact_form.c \
	src/codec/redact_scan.c src/codec/redact_scan.h \
	src/codec/redact_name.c src/codec/redact_name.h \
	src/codec/secret.c src/codec/secret.h \
	src/codec/sshtext.c src/codec/sshtext.h \
	src/codec/tar.c src/codec/tar.h \
	src/codec/wire.c src/codec/wire.h \
	src/codec/xml.c src/codec/xml.h \
	src/codec/yaml.c src/codec/yaml.h \
	src/codec/yaml_write.c
