libcore_a_SOURCES += \
	src/codec/diff.c src/codec/diff.h \
	src/codec/doc.c src/codec/doc.h \
	src/codec/fields.c src/codec/fields.h \
	src/codec/json.c src/codec/json.h \
	src/codec/load.c src/codec/load.h \
	src/codec/markdown.c src/codec/markdown.h \
	src/codec/ssh_config.c src/codec/ssh_config.h \
	src/codec/tar.c src/codec/tar.h \
	src/codec/xml.c src/codec/xml.h \
	src/codec/yaml.c src/codec/yaml.h \
	src/codec/yaml_write.c \
	src/codec/redact/argument.c \
	src/codec/redact/file.c \
	src/codec/redact/form.c \
	src/codec/redact/name.c src/codec/redact/name.h \
	src/codec/redact/private.c src/codec/redact/private.h \
	src/codec/redact/redact.c src/codec/redact/redact.h \
	src/codec/redact/scan.c src/codec/redact/scan.h \
	src/codec/redact/secret.c src/codec/redact/secret.h
