# Figures, no assertions:  make bench-sweep
EXTRA_PROGRAMS += tests/bench/sweep_hosts tests/bench/delay_proxy tests/bench/judge
EXTRA_PROGRAMS += tests/bench/estate tests/bench/terminal
tests_bench_estate_SOURCES = tests/bench/estate.c
tests_bench_estate_LDADD = libcore.a $(CORE_LIBS)
tests_bench_terminal_SOURCES = tests/bench/terminal.c
tests_bench_terminal_LDADD = libcore.a $(CORE_LIBS) -lutil
tests_bench_sweep_hosts_SOURCES = tests/bench/sweep_hosts.c
tests_bench_sweep_hosts_LDADD = libcore.a $(CORE_LIBS)
tests_bench_judge_SOURCES = tests/bench/judge.c tests/bench/judge_subjects.c tests/bench/judge_subjects.h
tests_bench_judge_LDADD = libcore.a $(CORE_LIBS)
tests_bench_delay_proxy_SOURCES = tests/lab/delay_proxy.c
tests_bench_delay_proxy_LDADD =

bench-sweep:
	$(top_srcdir)/tests/bench/sweep $(abs_builddir)
bench-judge: tests/bench/judge
	tests/bench/judge $(srcdir)/checks 100
bench-fleet: all
	$(top_srcdir)/tests/bench/fleet .
bench-past: all
	$(top_srcdir)/tests/bench/past .
bench-large: all
	$(top_srcdir)/tests/bench/large .
bench-stall: all
	$(top_srcdir)/tests/bench/stall .
bench-demo: all
	$(top_srcdir)/tests/bench/demo .
.PHONY: bench-large bench-host bench-stall bench-demo
bench-screen: opsdeck tests/bench/estate tests/bench/terminal tests/screens/screen
	$(top_srcdir)/tests/bench/screen
bench-agent: opsdeck tests/bench/estate
	$(top_srcdir)/tests/bench/agent
bench-change: all
	$(top_srcdir)/tests/bench/change .
bench-host: all
	$(top_srcdir)/tests/bench/host .
bench-guest: all
	$(top_srcdir)/tests/bench/guest .
bench-drill: all
	$(top_srcdir)/tests/bench/drill .
bench-updates: all
	$(top_srcdir)/tests/bench/updates .
bench-month: all
	$(top_srcdir)/tests/bench/month --seed "$${SEED:-1}"
.PHONY: bench-past bench-month bench-updates bench-agent bench-change bench-drill bench-fleet bench-guest bench-screen bench-sweep bench-judge
CLEANFILES += tests/bench/judge tests/bench/fleet_server tests/bench/sweep_hosts tests/bench/delay_proxy
CLEANFILES += tests/bench/estate tests/bench/terminal

EXTRA_PROGRAMS += tests/bench/alerts
CLEANFILES += tests/bench/alerts
tests_bench_alerts_LDADD = libcore.a $(CORE_LIBS)
bench-alerts: tests/bench/alerts
	dir=$$(mktemp -d) && trap 'rm -rf "$$dir"' EXIT && tests/bench/alerts "$$dir/state"
.PHONY: bench-alerts
