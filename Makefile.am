# One non-recursive makefile: every directory lists its own sources in its local.mk.
ARFLAGS = cr
AM_CFLAGS = $(OWN_CFLAGS)
AM_LDFLAGS = $(OWN_LDFLAGS)
AM_CPPFLAGS = -I$(top_srcdir)/src -I$(top_srcdir) -Isrc \
	-DPKGDATADIR='"$(pkgdatadir)"' \
	$(LIBSSH2_CFLAGS) $(YAML_CFLAGS) $(SQLITE_CFLAGS) $(LIBGIT2_CFLAGS) $(JANSSON_CFLAGS) \
	$(MD4C_CFLAGS) $(CRYPTO_CFLAGS) $(SECCOMP_CFLAGS) $(EXPAT_CFLAGS) $(UTF8PROC_CFLAGS) $(LIBPQ_CFLAGS)
CORE_LIBS = $(LIBSSH2_LIBS) $(YAML_LIBS) $(SQLITE_LIBS) $(LIBGIT2_LIBS) $(JANSSON_LIBS) \
	$(MD4C_LIBS) $(CRYPTO_LIBS) $(SECCOMP_LIBS) $(EXPAT_LIBS) $(UTF8PROC_LIBS) $(JQ_LIBS) -lm

bin_PROGRAMS =
noinst_LIBRARIES =
noinst_PROGRAMS =
check_PROGRAMS =
EXTRA_PROGRAMS =
EXTRA_DIST =
CLEANFILES =
EXTRA_DIST += quickstart .ci/run .clang-format .clang-tidy .editorconfig .flake8 .perlcriticrc \
	ARCHITECTURE.md CONTRIBUTING.md checks demo refs runbooks steps themes

# Automake would add what was built in tests/.
dist-hook:
	cp -fpR $(srcdir)/tests $(distdir)/

# The core: everything but the screen. Links without ncurses.
noinst_LIBRARIES += libcore.a
libcore_a_SOURCES =

include $(top_srcdir)/src/base/local.mk
include $(top_srcdir)/src/model/local.mk
include $(top_srcdir)/src/io/local.mk
include $(top_srcdir)/src/config/local.mk
include $(top_srcdir)/src/store/local.mk
include $(top_srcdir)/src/client/local.mk
include $(top_srcdir)/src/judge/local.mk
include $(top_srcdir)/src/server/local.mk
include $(top_srcdir)/src/cli/local.mk
include $(top_srcdir)/ui/local.mk
include $(top_srcdir)/man/local.mk
include $(top_srcdir)/tests/unit/local.mk
include $(top_srcdir)/tests/screens/local.mk
include $(top_srcdir)/tests/lint/local.mk
include $(top_srcdir)/tests/fuzz/local.mk
include $(top_srcdir)/tests/bench/local.mk

# Every .sh file below src/ becomes a C string, for #include "DIR/NAME.sh.inc". Comment lines and
# indentation are left out, except below a line "# embed: verbatim".
EMBEDDED := $(shell cd $(srcdir) && find src -name '*.sh' -o -name '*.sql' -o -name '*.txt' -o -name '*.py' -o -name '*.pl')
# These scripts of checks are also installed on hosts, as parts of helpers.
EMBEDDED += checks/git-behind/compare.sh checks/services/probe.pl checks/services/sockets.pl checks/services/sites.pl \
	checks/services/flat_settings.pl checks/services/traefik.pl checks/services/containers.pl checks/services/pages.pl
%.sh.inc: %.sh
	$(AM_V_GEN)$(MKDIR_P) $(@D) && sed -e '/^[[:blank:]]*# shellcheck /d' \
		-e '/^# embed: verbatim$$/,$$!{s/^[[:blank:]]*//;/^#/d;/^$$/d;}' -e '/^# embed: /d' \
		-e 's/[\\"?]/\\&/g' -e 's/.*/"&\\n"/' $< >$@.tmp && mv $@.tmp $@
# So does every .pl, .py, .sql and .txt file, as it is.
%.pl.inc: %.pl
	$(AM_V_GEN)$(MKDIR_P) $(@D) && sed -e 's/[\\"?]/\\&/g' -e 's/.*/"&\\n"/' $< >$@.tmp && mv $@.tmp $@
src/%.sql.inc: src/%.sql
	$(AM_V_GEN)$(MKDIR_P) $(@D) && sed -e 's/[\\"?]/\\&/g' -e 's/.*/"&\\n"/' $< >$@.tmp && mv $@.tmp $@
src/%.txt.inc: src/%.txt
	$(AM_V_GEN)$(MKDIR_P) $(@D) && sed -e 's/[\\"?]/\\&/g' -e 's/.*/"&\\n"/' $< >$@.tmp && mv $@.tmp $@
src/%.py.inc: src/%.py
	$(AM_V_GEN)$(MKDIR_P) $(@D) && sed -e 's/[\\"?]/\\&/g' -e 's/.*/"&\\n"/' $< >$@.tmp && mv $@.tmp $@
# By this checksum, the server sees which hosts have the scripts of another version.
ON_HOSTS = $(sort $(filter src/host/% checks/%,$(EMBEDDED:=.inc))) $(sort $(wildcard $(srcdir)/steps/*.sh))
src/host/checksum.inc: $(ON_HOSTS)
	$(AM_V_GEN)cat $^ | sha256sum | sed 's/^\(.\{8\}\).*/"\1"/' >$@.tmp && mv $@.tmp $@
$(libcore_a_OBJECTS) $(libui_a_OBJECTS): | $(EMBEDDED:=.inc) src/host/checksum.inc
CLEANFILES += $(EMBEDDED:=.inc) src/host/checksum.inc
EXTRA_DIST += $(EMBEDDED)

nobase_dist_pkgdata_DATA = data/schemas.yml

# The demo's past; see src/cli/demo/demo.h. An emulator cannot run the sandbox of the workers.
DEMO_PAST = $(if $(EMULATOR),,demo/past.tar.gz)
nobase_nodist_pkgdata_DATA = $(DEMO_PAST)
demo/past.tar.gz: opsdeck$(EXEEXT) $(wildcard $(addprefix $(srcdir)/,demo/*.yml demo/ops/*.yml demo/ops/*/* checks/*/*.* steps/*))
	$(AM_V_GEN)$(MKDIR_P) $(@D) && : >$@.tmp && TMPDIR= OPSDECK_DATADIR=$(srcdir) OPSDECK_DEMO_RECORD_TO=$(abs_builddir)/$@.tmp \
		./opsdeck$(EXEEXT) demo --script $@.tmp --size 80x24 && mv $@.tmp $@
CLEANFILES += demo/past.tar.gz

tmpfilesdir = $(prefix)/lib/tmpfiles.d
dist_tmpfiles_DATA = data/opsdeck.conf
bashcompletiondir = $(datadir)/bash-completion/completions
dist_bashcompletion_DATA = data/completion/opsdeck
fishcompletiondir = $(datadir)/fish/vendor_completions.d
dist_fishcompletion_DATA = data/completion/opsdeck.fish
zshcompletiondir = $(datadir)/zsh/site-functions
dist_zshcompletion_DATA = data/completion/_opsdeck
EXTRA_DIST += debian

nobase_dist_doc_DATA = docs/glossary.md docs/guide.md docs/limits.md docs/measurements.md \
	docs/security.md docs/tutorial.md \
	docs/guide/agent.md docs/guide/applications.md docs/guide/agent-alarms.md docs/guide/auto-repairs.md docs/guide/auto-updates.md \
	docs/guide/backup-tests.md docs/guide/drills.md docs/guide/change.md docs/guide/checks.md docs/guide/cluster-settings.md \
	docs/guide/cluster-upgrade.md docs/guide/cockpit.md docs/guide/coverage.md docs/guide/dns.md \
	docs/guide/drift.md docs/guide/dumps.md docs/guide/guest-backups.md docs/guide/guest-restores.md docs/guide/guests.md \
	docs/guide/hardening.md docs/guide/hosts.md docs/guide/images.md docs/guide/checkouts.md docs/guide/jobs.md docs/guide/keys.md \
	docs/guide/late-backups.md docs/guide/notifications.md docs/guide/ops-repo.md docs/guide/packages.md \
	docs/guide/moving.md docs/guide/recover.md docs/guide/recovery.md docs/guide/rename.md docs/guide/repositories.md docs/guide/restore.md \
	docs/guide/retire.md docs/guide/revert.md docs/guide/review.md docs/guide/second-bastion.md \
	docs/guide/services.md docs/guide/settings.md docs/guide/setup.md docs/guide/silences.md \
	docs/guide/sites.md docs/guide/size.md docs/guide/snapshots.md docs/guide/troubleshooting.md \
	docs/guide/unwatched.md docs/guide/updates.md docs/guide/upgrade.md

examplesdir = $(pkgdatadir)/examples
dist_examples_SCRIPTS = examples/apprise-channel

# What ships as data. A check, runbook or theme is a matter of its own files alone, so they are found,
# not listed. Samples are for the tests and not installed.
DATA_DIRS = checks demo refs runbooks steps themes
DATA_FIND = find -H $(DATA_DIRS) -type f ! -name '*~' ! -path checks/table.sh
install-data-local:
	@cd $(srcdir) && $(DATA_FIND) ! -name samples.yml ! -path '*/samples/*' ! -path '*/expected/*' | \
	while read -r f; do \
		$(MKDIR_P) "$(DESTDIR)$(pkgdatadir)/$$(dirname "$$f")" && \
		$(INSTALL_DATA) "$$f" "$(DESTDIR)$(pkgdatadir)/$$f" || exit 1; done
uninstall-local:
	@cd $(srcdir) && $(DATA_FIND) | while read -r f; do rm -f "$(DESTDIR)$(pkgdatadir)/$$f"; done

# Every test of this build, or some: make check TESTS='./tests/unit/base/test_buf ../tests/lint/format.sh'
SCRIPT_TESTS = $(wildcard $(foreach d,lint screens program,$(srcdir)/tests/$(d)/*.sh $(srcdir)/tests/$(d)/*.bats))
# The fuzz targets are seldom run, but must always compile.
test-programs: all
	@$(MAKE) --no-print-directory $(check_PROGRAMS) $(FUZZ_TARGETS:=.$(OBJEXT))
# The stories need no unit tests.
test-tools: all
	@$(MAKE) --no-print-directory $(filter-out $(UNIT_TESTS:=$(EXEEXT)),$(check_PROGRAMS))
# Many tests wait for a server. The short unit tests come last, so that no long test runs alone.
check-local:
	@OPSDECK_SRCDIR=$(abs_top_srcdir) CC="$(CC)" \
		LSAN_OPTIONS=suppressions=$(abs_top_srcdir)/tests/unit/leaks.supp \
		$(srcdir)/tests/tools/isolated \
		$(srcdir)/tests/each -t 900 -j $$((2 * $$(nproc))) \
		$(or $(TESTS),$(filter-out $(SKIPPED_TESTS),$(SCRIPT_TESTS)) $(UNIT_TESTS:%=./%))
.PHONY: test-programs test-tools
