libcore_a_SOURCES += \
	src/base/buf.c src/base/buf.h \
	src/base/cleanup.h \
	src/base/clock.c src/base/clock.h \
	src/base/err.c src/base/err.h \
	src/base/fields.c src/base/fields.h \
	src/base/file.c src/base/file.h \
	src/base/groups.c src/base/groups.h \
	src/base/hash.c src/base/hash.h \
	src/base/log.c src/base/log.h \
	src/base/mem.c src/base/mem.h \
	src/base/names.h \
	src/base/period.c src/base/period.h \
	src/base/provenance.c src/base/provenance.h \
	src/base/regex.c src/base/regex.h \
	src/base/safe.c src/base/safe.h \
	src/base/strs.c src/base/strs.h \
	src/base/text.c src/base/text.h \
	src/base/codec/diff.c src/base/codec/diff.h \
	src/base/codec/doc.c src/base/codec/doc_errors.c src/base/codec/doc.h \
	src/base/codec/edit_count.c src/base/codec/edit_count.h \
	src/base/codec/json.c src/base/codec/json.h \
	src/base/codec/markdown.c src/base/codec/markdown.h \
	src/base/codec/ssh_config.c src/base/codec/ssh_config.h \
	src/base/codec/tar.c src/base/codec/tar.h \
	src/base/codec/xml.c src/base/codec/xml.h \
	src/base/codec/yaml.c src/base/codec/yaml.h \
	src/base/codec/yaml_places.c src/base/codec/yaml_places.h \
	src/base/codec/yaml_write.c \
	src/base/codec/redact/find_by_argument.c \
	src/base/codec/redact/token.c src/base/codec/redact/token.h \
	src/base/codec/redact/find_by_format.c \
	src/base/codec/redact/find_by_name.c src/base/codec/redact/find_by_name.h \
	src/base/codec/redact/harmless.c \
	src/base/codec/redact/hide_values.c src/base/codec/redact/hide_values.h \
	src/base/codec/redact/mark_command.c \
	src/base/codec/redact/mark_compose.c \
	src/base/codec/redact/mark_crontab.c \
	src/base/codec/redact/mark_log.c src/base/codec/redact/mark_variables.c \
	src/base/codec/redact/marks.c src/base/codec/redact/marks.h \
	src/base/codec/redact/private_files.c src/base/codec/redact/private_files.h \
	src/base/codec/redact/redact.c src/base/codec/redact/redact.h \
	src/base/codec/redact/scan.c src/base/codec/redact/scan.h \
	src/base/codec/redact/refuse_secrets.c src/base/codec/redact/refuse_secrets.h \
	src/base/event/aside.c src/base/event/aside.h \
	src/base/event/child.c src/base/event/child.h \
	src/base/event/loop.c src/base/event/loop.h \
	src/base/event/sock.c src/base/event/sock.h
