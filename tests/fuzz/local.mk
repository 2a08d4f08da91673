# Fuzz targets, for clang:  ./configure CC=clang-22 --enable-fuzzers && make fuzz FUZZ_SECONDS=60
# Each reader of outside bytes has one. tests/fuzz/NAME.seeds/, if there is one, holds the inputs to begin with.
FUZZ_SECONDS = 10
FUZZ_TARGETS = \
	tests/fuzz/fuzz_ansible \
	tests/fuzz/fuzz_check \
	tests/fuzz/fuzz_fleet_edit \
	tests/fuzz/fuzz_frame \
	tests/fuzz/fuzz_job \
	tests/fuzz/fuzz_jq \
	tests/fuzz/fuzz_json \
	tests/fuzz/fuzz_knownhosts \
	tests/fuzz/fuzz_mcp \
	tests/fuzz/fuzz_pack \
	tests/fuzz/fuzz_packet \
	tests/fuzz/fuzz_parse \
	tests/fuzz/fuzz_proposal \
	tests/fuzz/fuzz_redact \
	tests/fuzz/fuzz_safe \
	tests/fuzz/fuzz_ssh \
	tests/fuzz/fuzz_sshconfig \
	tests/fuzz/fuzz_sudoers \
	tests/fuzz/fuzz_tar \
	tests/fuzz/fuzz_yaml_fleet
EXTRA_PROGRAMS += $(FUZZ_TARGETS)

fuzz: all
	@$(MAKE) LDFLAGS='$(LDFLAGS) -fsanitize=fuzzer' $(FUZZ_TARGETS)
	@$(srcdir)/tests/each $(FUZZ_TARGETS:%='$(srcdir)/tests/fuzz/run % $(FUZZ_SECONDS)') \
		'$(srcdir)/tests/fuzz/run gate $(FUZZ_SECONDS)'
.PHONY: fuzz
