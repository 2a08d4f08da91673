title: Monitoring plugins
about: >
  Runs any plugin of Nagios, Icinga or the monitoring-plugins project and takes over its state, text and performance
  data.
system: Monitoring plugins
list: 5
applies: {tags: [plugins]}
every: 5m
params:
  plugins:
    type: list
    required: true
    unless: [nrpe]
    help: the plugins to run
    keys:
      plugin: {type: text, required: true, help: the file in /usr/lib/nagios/plugins}
      args: {type: list, required: true, help: "its arguments, or [] for none"}
  nrpe: {type: list, help: "commands of the host's own NRPE daemon, for plugins that need more rights"}
  nrpe_address: {type: text, default: "127.0.0.1", help: the address of the NRPE daemon}
  nrpe_port: {type: integer, default: 5666, help: the port of the NRPE daemon}
commands:
  plugin:
    argv: ["/usr/lib/nagios/plugins/{each.plugin}", "{each.args}"]
    each: plugins
    timeout: 60s
    read: nagios
  nrpe:
    argv: [/usr/lib/nagios/plugins/check_nrpe, -H, "{nrpe_address}", -p, "{nrpe_port}",
           -c, "{each}"]
    each: nrpe
    timeout: 60s
    read: nagios
facts: |
  # A text such as "HTTP CRITICAL - ..." with exit status 0.
  def contradicts: .state == "ok" and (.text | test("^([A-Z][A-Z0-9_]* )?(CRITICAL|WARNING|UNKNOWN)( -|:)"));
  [(.plugin, .nrpe).each[]? | select(.status == "ran") | {name} + .value] as $plugins
  | {plugins: [$plugins[] | {name, state,
       beyond: [.perf | to_entries[] | select(.value.beyond) | "\(.key) beyond \(.value[.value.beyond])"]}],
     contradicting: ([$plugins[] | select(contradicts) | {name, text}] | first)}
rules:
  - when: .contradicting != null
    state: unknown
    say: >
      .contradicting | "\(.name) says \(.text | trim | .[:60]), but its exit status is 0: check the wrapper script"
items: |
  [.plugins[] | {name, state, in_summary: true, text: ([.state, (.beyond | join(", "))] | join_nonempty(": "))}]
ok: '"\(.plugins | length | count_text("plugin"; "plugins")) ok"'
detect: {paths: [/usr/lib/nagios/plugins/check_ping]}
