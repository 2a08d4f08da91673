title: MCP servers over SSH
about: >
  Connects to MCP servers that run behind a forced command in authorized_keys, and lists their tools. The bastion does
  this with a key that is used for nothing else. A key that opens a shell instead is reported. It speaks both versions
  of the protocol: server/discover (2026-07-28) and initialize.
system: MCP (forced-command SSH key)
list: 1
applies: {tags: [mcp]}
from: bastion
every: 5m
params:
  mcp:
    type: list
    required: true
    help: the servers to ask
    keys:
      port: {type: integer, default: 22, help: the server's port}
      key: {type: text, required: true, help: the private key on the bastion}
      user: {type: text, required: true, help: the login}
      host: {type: text, default: "", help: "where to connect, if not to the host's address"}
      known_hosts: {type: text, default: "~/.ssh/known_hosts", help: the file with the server's host key}
      command: {type: text, default: echo opsdeck-no-forced-command,
        help: the command to ask for; a forced command ignores it}
      tools: {type: list, help: tools that the server must have}
commands:
  exchange:
    each: mcp
    script: exchange.sh
    argv: ["{each.key}", "{each.user}", "{each.host}", "{address|127.0.0.1}", "{each.port}",
      "{each.known_hosts}", "{each.command}"]
    timeout: 60s
    cap: 4M
    exits: [0, 1]
    read: lines
facts: |
  {servers: [.exchange.each[] | select(.status == "ran")
    | [.value[] | select(startswith("<<< ")) | .[4:]] as $received
    | [$received[] | try fromjson catch null | select(type == "object")] as $messages
    | [$messages[].result | select(type == "object")] as $results
    # The answer to initialize, or to server/discover.
    | ([$results[] | select(.protocolVersion != null)]
       + [$results[] | select(.supportedVersions != null)] | first) as $server
    | ($server.serverInfo // $server._meta["io.modelcontextprotocol/serverInfo"]) as $info
    | ($server.protocolVersion // ($server.supportedVersions // [] | max)) as $protocol
    | {name, wanted: (.item.tools | list), answers: ($server != null),
       server: "\($info.name) \($info.version), protocol \($protocol)",
       tools: (if any($results[]; .tools != null) then [$results[].tools[]?.name]
               elif $server.capabilities != null and $server.capabilities.tools == null then [] else null end),
       refused: ([$messages[].error.message? | select(. != null)] | last),
       shell: ($received | holds("opsdeck-no-forced-command")),
       echo: any($messages[]; .method == "server/discover"),
       noise: ([$received[] | select(startswith("{") | not) | .[:80]] | first),
       stderr: (.stderr | lines | map(trim | select(. != "")) | last)}]}
items: |
  [.servers[] | {name} +
    if .shell then crit("its key opens a shell: authorized_keys has no forced command for it")
    elif .echo then crit("not an MCP server: it sends back its input")
    elif .answers | not then
      if .refused != null then crit("refuses the handshake: \(.refused)")
      elif .stderr != null then crit("no MCP server answers: \(.stderr)")
      elif .noise != null then crit("no MCP server answers, but \"\(.noise)\"")
      else crit("no MCP server answers") end
    elif .tools == null then crit("does not list its tools")
    elif .wanted - .tools != [] then crit("lacks the tools \(.wanted - .tools | join(", "))")
    elif .noise != null then warn("prints text that is not a message: \(.noise)")
    else ok("\(.server), \(.tools | length | count_text("tool"; "tools"))") end]
ok: >
  "\(.servers | length | count_text("server answers"; "servers answer")),
  \([.servers[].tools[]?] | length | count_text("tool"; "tools"))"
metrics:
  - {name: tools, unit: count, value: '[.servers[] | select(.tools != null)] | by_name(.tools | length)'}
