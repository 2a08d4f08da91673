# One program per module: tests/unit/test_MODULE.c, named here. What several of them use is in libunit.a.
UNIT_TESTS = \
	tests/unit/test_agent \
	tests/unit/test_agreement \
	tests/unit/test_alert_cases \
	tests/unit/test_ansible \
	tests/unit/test_apply \
	tests/unit/test_as_root \
	tests/unit/test_audit \
	tests/unit/test_buf \
	tests/unit/test_canvas \
	tests/unit/test_change_sudoers \
	tests/unit/test_check \
	tests/unit/test_check_author \
	tests/unit/test_check_record \
	tests/unit/test_check_schema \
	tests/unit/test_checks \
	tests/unit/test_child \
	tests/unit/test_clock \
	tests/unit/test_cmd \
	tests/unit/test_collect \
	tests/unit/test_copy \
	tests/unit/test_cut \
	tests/unit/test_db \
	tests/unit/test_decide \
	tests/unit/test_diff \
	tests/unit/test_doc \
	tests/unit/test_due \
	tests/unit/test_err \
	tests/unit/test_fields \
	tests/unit/test_file \
	tests/unit/test_fleet \
	tests/unit/test_fleet_edit \
	tests/unit/test_folders \
	tests/unit/test_forecast \
	tests/unit/test_frame \
	tests/unit/test_hash \
	tests/unit/test_intent \
	tests/unit/test_json \
	tests/unit/test_judge \
	tests/unit/test_keys \
	tests/unit/test_knownhosts \
	tests/unit/test_list \
	tests/unit/test_log \
	tests/unit/test_loop \
	tests/unit/test_manifest \
	tests/unit/test_markdown \
	tests/unit/test_marks \
	tests/unit/test_mcp \
	tests/unit/test_model \
	tests/unit/test_night \
	tests/unit/test_outbox \
	tests/unit/test_parse \
	tests/unit/test_parse_dig \
	tests/unit/test_parse_kinds \
	tests/unit/test_payload \
	tests/unit/test_policy \
	tests/unit/test_program \
	tests/unit/test_proposal \
	tests/unit/test_record \
	tests/unit/test_redact \
	tests/unit/test_repo \
	tests/unit/test_request \
	tests/unit/test_roles \
	tests/unit/test_runbook \
	tests/unit/test_safe \
	tests/unit/test_sandbox \
	tests/unit/test_scan_plan \
	tests/unit/test_secret \
	tests/unit/test_serve_file \
	tests/unit/test_settings \
	tests/unit/test_setup \
	tests/unit/test_silence \
	tests/unit/test_socket \
	tests/unit/test_ssh \
	tests/unit/test_sshconfig \
	tests/unit/test_steady \
	tests/unit/test_store \
	tests/unit/test_strs \
	tests/unit/test_sudo_gate \
	tests/unit/test_sudoers \
	tests/unit/test_summary \
	tests/unit/test_tar \
	tests/unit/test_theme \
	tests/unit/test_upgrade \
	tests/unit/test_wire \
	tests/unit/test_worker_pool \
	tests/unit/test_yaml
check_PROGRAMS += $(UNIT_TESTS)
check_LIBRARIES = tests/unit/libunit.a
tests_unit_libunit_a_SOURCES = tests/unit/schema.c tests/unit/schema.h tests/unit/scratch.c tests/unit/scratch.h \
	tests/unit/sshd.c tests/unit/sshd.h tests/screens/picture.c
UNIT_LIBS = tests/unit/libunit.a libui.a libcore.a $(CORE_LIBS) $(NCURSESW_LIBS) $(CMOCKA_LIBS)
LDADD = $(UNIT_LIBS)
