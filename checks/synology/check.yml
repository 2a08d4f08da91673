title: Synology DSM
about: >
  The drives, storage pools and volumes of a Synology NAS as DSM judges them. `synowebapi` on the NAS asks the Web API
  SYNO.Storage.CGI.Storage.
system: Synology DSM
source: none
list: 5
applies: {tags: [synology]}
every: 10m
params:
  synology_warn: {type: number, unit: percent, default: 85, help: warn when a volume is this full}
  synology_crit: {type: number, unit: percent, default: 95, help: critical when a volume is this full}
  synology_temp: {type: number, unit: celsius, default: 55, help: warn when a drive is this hot}
commands:
  storage:
    argv: [/usr/syno/bin/synowebapi, --exec, api=SYNO.Storage.CGI.Storage, method=load_info, version=1]
    sudo: true
    timeout: 60s
    cap: 2M
    read: {type: json, noise: true}
facts: |
  .storage.value as $answer | ($answer.data // {})
  | {success: $answer.success, error: $answer.error.code, system: (.env.status // {}),
     pools: [.storagePools[]? | {name: "pool \(.id)", status, device_type}],
     volumes: [.volumes[]? | {name: .vol_path, status, used: ((.size.used | num) / (.size.total | num))}],
     disks: [.disks[]? | {name: .longName, model: (.model | trim), status, smart: (.smart_status // "normal"), temp,
       # DSM 7.2 puts this into an object; without a figure it is -1.
       life: (.remain_life.value? // .remain_life), worn: .below_remain_life_thr, bad_sectors: .exceed_bad_sector_thr}],
     warn: ($params.synology_warn / 100), crit: ($params.synology_crit / 100)}
  | remember_gone(.disks[].name, .pools[].name; $previous; $params.opsdeck_excepted)
rules:
  - when: .success | not
    state: unknown
    say: '"DSM refused to report its storage\(if .error == null then "" else " (error \(.error))" end)"'
  - when: .success and .disks + .pools == []
    state: unknown
    say: '"DSM lists no drives and no pools"'
  - when: .system.system_crashed == true
    state: crit
    say: '"the system partition of DSM has crashed"'
  - when: .system.system_need_repair == true and .system.system_crashed != true
    state: warn
    say: '"the system partition of DSM needs repair"'
items: |
  def pool: if .status == "normal" then ok("normal, \(.device_type)")
    elif .status == "data_scrubbing" or .status == "background" then ok("being scrubbed")
    elif .status == "crashed" or .status == "deleted" then crit("crashed: its data is not accessible")
    elif .status == "degrade" then crit("degraded: a drive is missing")
    elif .status == "attention" then warn("needs attention")
    else warn(.status // "status missing") end;
  def volume($warn; $crit): if .status == "crashed" or .status == "deleted" then crit("crashed")
    elif .used >= $crit then crit("\(.used | percent) used")
    elif .status == "degrade" then warn("on a degraded pool")
    elif .status == "read_only" then crit("read-only")
    elif .used >= $warn then warn("\(.used | percent) used")
    elif .status != "normal" then warn(.status // "status missing")
    else ok("below \($warn | percent) used") end;
  def disk: if .status == "crashed" or .status == "disabled" or .smart == "failing" then
      crit("failing: status \(.status), SMART \(.smart)")
    elif .status == "not_use" or .status == "not_initialized" then ok("not in use")
    elif .bad_sectors then warn("too many bad sectors")
    elif .worn then warn("near the end of its life\(if .life >= 0 then " (\(.life)%)" else "" end)")
    elif .smart != "normal" and .smart != "safe" then warn("SMART \(.smart)")
    elif .status != "normal" then warn(.status // "status missing")
    elif .temp >= $params.synology_temp then warn("hotter than \($params.synology_temp) °C")
    else ok("normal, \(.model)") end;
  . as $limits
  | [(.pools[] | {name} + pool), (.volumes[] | {name} + volume($limits.warn; $limits.crit)), (.disks[] | {name} + disk)]
  + [select(.success) | gone_items("crit")]
ok: >
  "\(.disks | length | count_text("drive"; "drives")), \(.pools | length | count_text("pool"; "pools")) and \(.volumes
    | length | count_text("volume"; "volumes")) normal"
metrics:
  - {name: used, unit: ratio, full: 1, value: .volumes | by_name(.used)}
  - {name: temperature, unit: celsius, value: .disks | by_name(.temp)}
detect: {paths: [/usr/syno/bin/synowebapi]}
