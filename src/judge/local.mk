libcore_a_SOURCES += \
	src/judge/compare.c \
	src/judge/compare.h \
	src/judge/compare_except.c \
	src/judge/compare_except.h \
	src/judge/compare_explain.c \
	src/judge/compare_lines.c \
	src/judge/compare_live.c \
	src/judge/compare_live.h \
	src/judge/compare_parts.c \
	src/judge/compare_parts.h \
	src/judge/compare_program.c \
	src/judge/compare_reads.c \
	src/judge/compare_tree.c \
	src/judge/compare_types.h \
	src/judge/compare_verdict.c \
	src/judge/judge.c \
	src/judge/judge.h \
	src/judge/judge_read.c \
	src/judge/judge_read.h \
	src/judge/judge_worker.c \
	src/judge/judge_worker.h \
	src/judge/packet.c \
	src/judge/packet.h \
	src/judge/packet_judge.c \
	src/judge/parse.c \
	src/judge/parse.h \
	src/judge/parse_dig.c \
	src/judge/parse_dig_record.c \
	src/judge/parse_dig_record.h \
	src/judge/parse_http.c \
	src/judge/parse_json.c \
	src/judge/parse_kinds.h \
	src/judge/parse_line.c \
	src/judge/parse_line.h \
	src/judge/parse_log.c \
	src/judge/parse_log_time.c \
	src/judge/parse_log_time.h \
	src/judge/parse_nagios.c \
	src/judge/parse_openmetrics.c \
	src/judge/parse_options.c \
	src/judge/parse_sections.c \
	src/judge/parse_table.c \
	src/judge/parse_sudoers.c \
	src/judge/parse_tar.c \
	src/judge/parse_text.c \
	src/judge/pool_cache.c \
	src/judge/pool_cache.h \
	src/judge/pool_calls.h \
	src/judge/pool_generation.c \
	src/judge/pool_generation.h \
	src/judge/pool_job.c \
	src/judge/pool_job.h \
	src/judge/pool_process.c \
	src/judge/pool_process.h \
	src/judge/program.c \
	src/judge/program.h \
	src/judge/program_clean.c \
	src/judge/sandbox.c \
	src/judge/sandbox.h \
	src/judge/worker.c \
	src/judge/worker.h \
	src/judge/worker_pool.c \
	src/judge/worker_pool.h

# Without comments, as one line of C.
src/judge/prelude.inc: src/judge/prelude.jq
	$(AM_V_GEN)$(MKDIR_P) src/judge && sed -e '/^#/d' -e '/^$$/d' -e 's/[\\"]/\\&/g' -e 's/.*/"& "/' $(srcdir)/src/judge/prelude.jq >$@.tmp && mv $@.tmp $@
src/judge/compare_program.$(OBJEXT): src/judge/prelude.inc
CLEANFILES += src/judge/prelude.inc
EXTRA_DIST += src/judge/prelude.jq
