libcore_a_SOURCES += \
	src/judge/judge.c src/judge/judge.h \
	src/judge/compare/compare.c src/judge/compare/compare.h \
	src/judge/compare/apply_exceptions.c src/judge/compare/apply_exceptions.h \
	src/judge/compare/explain.c \
	src/judge/compare/drift_in_lines.c \
	src/judge/compare/pages.c src/judge/compare/pages.h \
	src/judge/compare/parts.c src/judge/compare/parts.h \
	src/judge/compare/program.c \
	src/judge/compare/command_status.c \
	src/judge/compare/drift_in_files.c \
	src/judge/compare/live_files.c src/judge/compare/live_files.h \
	src/judge/compare/temporary_guests.c src/judge/compare/temporary_guests.h \
	src/judge/compare/types.h \
	src/judge/compare/verdict.c \
	src/judge/jq/restrict.c \
	src/judge/jq/program.c src/judge/jq/program.h \
	src/judge/parse/dig.c \
	src/judge/parse/http.c \
	src/judge/parse/json.c \
	src/judge/parse/readers.h \
	src/judge/parse/line.c src/judge/parse/line.h \
	src/judge/parse/log.c \
	src/judge/parse/nagios.c \
	src/judge/parse/openmetrics.c \
	src/judge/parse/options.c \
	src/judge/parse/parse.c src/judge/parse/parse.h \
	src/judge/parse/sections.c \
	src/judge/parse/sudoers.c \
	src/judge/parse/table.c \
	src/judge/parse/tar.c \
	src/judge/parse/text.c \
	src/judge/parse/watch.c \
	src/judge/updates/images.c src/judge/updates/packages.c src/judge/updates/plan.h \
	src/judge/updates/family.c src/judge/updates/family.h \
	src/judge/updates/series.c src/judge/updates/series.h \
	src/judge/updates/update.c src/judge/updates/update.h \
	src/judge/worker/oneshot.c src/judge/worker/oneshot.h \
	src/judge/worker/packet.c src/judge/worker/packet.h \
	src/judge/worker/pool.c src/judge/worker/pool.h \
	src/judge/worker/pool_cache.c src/judge/worker/pool_cache.h \
	src/judge/worker/pool_calls.h \
	src/judge/worker/pool_generation.c src/judge/worker/pool_generation.h \
	src/judge/worker/pool_job.c src/judge/worker/pool_job.h \
	src/judge/worker/pool_process.c src/judge/worker/pool_process.h \
	src/judge/worker/sandbox.c src/judge/worker/sandbox.h \
	src/judge/worker/worker.c src/judge/worker/worker.h

# Without comments, as one line of C. The others use basics.jq, so it comes first.
jq_rules = src/judge/rules/basics.jq src/judge/rules/backups.jq src/judge/rules/certificates.jq \
	src/judge/rules/http.jq src/judge/rules/jobs.jq src/judge/rules/kubernetes.jq \
	src/judge/rules/updates.jq
src/judge/rules/prelude.inc: $(jq_rules)
	$(AM_V_GEN)$(MKDIR_P) $(@D) && (cd $(srcdir) && sed -e '/^#/d' -e '/^$$/d' -e 's/[\\"]/\\&/g' -e 's/.*/"& "/' $(jq_rules)) >$@.tmp && mv $@.tmp $@
src/judge/compare/program.$(OBJEXT): src/judge/rules/prelude.inc
CLEANFILES += src/judge/rules/prelude.inc
EXTRA_DIST += $(jq_rules)
