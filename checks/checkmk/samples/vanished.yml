about: a local check prints nothing any more
origin: written
now: '2026-11-22T06:20:00Z'
previous:
  local:
    - name: Mail queue
  mrpe: []
samples:
  agent:
    exit: 0
    stdout: "<<<check_mk>>>\nVersion: 2.3.0p12\nAgentOS: linux\nHostname: web1\nFailedPythonPlugins: \n<<<df_v2>>>\n/dev/sda1 ext4 100 50 50 50% /\n<<<systemd_units>>>\n[list-unit-files]\n<<<mem>>>\nMemTotal: 1 kB\n<<<local:sep(0)>>>\n0 \"Backup of web1\" age=3600;90000;180000 last night\ncached(1795328000,600) 0 Queue - empty\nP Load load=1.5;4;8 all well\n"
