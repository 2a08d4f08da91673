title: MCP servers over HTTP
about: >
  Connects to MCP servers that listen on this host (streamable HTTP), and lists their tools. It speaks both versions of
  the protocol: server/discover (2026-07-28) and initialize.
system: MCP (HTTP on loopback)
list: 5
applies: {tags: [mcp-http]}
every: 5m
params:
  mcp_http:
    type: list
    required: true
    help: the servers to ask
    keys:
      url: {type: text, required: true, help: the address to request}
      tools: {type: list, help: tools that the server must have}
      config: {type: text, default: /dev/null, help: a curl config file on the host with the token}
commands:
  exchange:
    each: mcp_http
    script: exchange.sh
    argv: ["{each.url}", "{each.config}"]
    timeout: 60s
    cap: 4M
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
       code: ([.value[] | select(startswith("# HTTP ")) | .[7:] | num] | last),
       noise: ([$received[] | select(startswith("{") | not) | .[:80]] | first),
       stderr: (.stderr | lines | map(select(. != "") | sub(" after [0-9]+ ms"; "")) | last)}]}
items: |
  [.servers[] | {name} +
    if .answers | not then
      if .code == 401 or .code == 403 then
        unknown("login required (HTTP \(.code)): set `config` to a curl config file with the header")
      elif .refused != null then crit("refuses the handshake: \(.refused)")
      elif .stderr != null then crit("no MCP server answers: \(.stderr)")
      elif .code != null then crit("no MCP server there: HTTP \(.code)")
      else crit("no MCP server answers, but \"\(.noise)\"") end
    elif .tools == null then crit("does not list its tools")
    elif .wanted - .tools != [] then crit("lacks the tools \(.wanted - .tools | join(", "))")
    else ok("\(.server), \(.tools | length | count_text("tool"; "tools"))") end]
ok: >
  "\(.servers | length | count_text("server answers"; "servers answer")),
  \([.servers[].tools[]?] | length | count_text("tool"; "tools"))"
metrics:
  - {name: tools, unit: count, value: '[.servers[] | select(.tools != null)] | by_name(.tools | length)'}
