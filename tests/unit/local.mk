# One program per module: tests/unit/FOLDER/test_MODULE.c, named here. What several of them use is in libunit.a.
UNIT_TESTS = \
	tests/unit/author/test_author \
	tests/unit/author/test_checks \
	tests/unit/base/event/test_child \
	tests/unit/base/event/test_loop \
	tests/unit/base/test_buf \
	tests/unit/base/test_clock \
	tests/unit/base/test_err \
	tests/unit/base/test_fields \
	tests/unit/base/test_file \
	tests/unit/base/test_hash \
	tests/unit/base/test_log \
	tests/unit/base/test_provenance \
	tests/unit/base/test_safe \
	tests/unit/base/test_strs \
	tests/unit/change/apply/test_apply \
	tests/unit/change/state/test_path_safety \
	tests/unit/change/policy/test_agreement \
	tests/unit/change/policy/test_policy \
	tests/unit/cmd/check/test_record \
	tests/unit/cmd/test_cmd \
	tests/unit/codec/redact/test_redact \
	tests/unit/codec/redact/test_secret \
	tests/unit/codec/test_diff \
	tests/unit/codec/test_doc \
	tests/unit/codec/test_json \
	tests/unit/port/ssh/hostkey/test_known_hosts \
	tests/unit/codec/test_markdown \
	tests/unit/codec/test_tar \
	tests/unit/rpc/test_wire \
	tests/unit/codec/test_yaml \
	tests/unit/audit/test_audit \
	tests/unit/auth/test_roles \
	tests/unit/core/test_agent_identity \
	tests/unit/enrol/test_permit \
	tests/unit/estate/check/test_check \
	tests/unit/estate/check/test_schema \
	tests/unit/estate/fleet/test_edit \
	tests/unit/estate/fleet/test_fleet \
	tests/unit/estate/proposal/test_proposal \
	tests/unit/estate/proposal/test_fold \
	tests/unit/estate/proposal/test_job \
	tests/unit/estate/runner/test_boundary \
	tests/unit/estate/runner/test_kind \
	tests/unit/estate/sudo/test_sudoers \
	tests/unit/estate/sudo/test_wrapper \
	tests/unit/estate/test_estate \
	tests/unit/estate/test_manifest \
	tests/unit/estate/test_policy \
	tests/unit/estate/test_runbook \
	tests/unit/import/test_ansible \
	tests/unit/import/test_scan_plan \
	tests/unit/import/test_sshconfig \
	tests/unit/judge/jq/test_program \
	tests/unit/judge/parse/test_dig \
	tests/unit/judge/parse/test_kinds \
	tests/unit/judge/parse/test_parse \
	tests/unit/judge/test_cut \
	tests/unit/judge/test_judge \
	tests/unit/judge/test_steady \
	tests/unit/judge/worker/test_pool \
	tests/unit/judge/worker/test_sandbox \
	tests/unit/mcp/test_mcp \
	tests/unit/model/finding/test_forecast \
	tests/unit/model/fleet/test_as_root \
	tests/unit/model/test_model \
	tests/unit/auth/test_permissions \
	tests/unit/model/test_summary \
	tests/unit/model/test_table \
	tests/unit/notify/deliver/test_outbox \
	tests/unit/notify/deliver/test_payload \
	tests/unit/notify/test_alert_cases \
	tests/unit/notify/test_night \
	tests/unit/opsrepo/test_record \
	tests/unit/port/db/test_db \
	tests/unit/port/repo/test_repo \
	tests/unit/port/ssh/test_ssh \
	tests/unit/rpc/socket/test_socket \
	tests/unit/config/test_serve_file \
	tests/unit/setup/test_setup \
	tests/unit/store/findings/test_silence \
	tests/unit/store/test_replica \
	tests/unit/store/test_store \
	tests/unit/sweep/test_collect \
	tests/unit/sweep/test_frame \
	tests/unit/sweep/test_schedule \
	tests/unit/ui/keymap/test_keys \
	tests/unit/ui/list/test_list \
	tests/unit/ui/term/test_canvas \
	tests/unit/ui/term/test_theme \
	tests/unit/ui/test_settings
check_PROGRAMS += $(UNIT_TESTS)
check_LIBRARIES = tests/unit/libunit.a
tests_unit_libunit_a_SOURCES = tests/unit/schema.c tests/unit/schema.h tests/unit/scratch.c tests/unit/scratch.h \
	tests/unit/kinds.c tests/unit/kinds.h tests/unit/sshd.c tests/unit/sshd.h tests/screens/picture.c
UNIT_LIBS = tests/unit/libunit.a libui.a libcore.a $(CORE_LIBS) $(NCURSESW_LIBS) $(CMOCKA_LIBS)
LDADD = $(UNIT_LIBS)
