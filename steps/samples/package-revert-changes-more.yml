about: the revert of one package would make apt remove another
origin: written
step: {package: tool, do: revert, update: 0123456789abcdef}
files:
  /var/lib/opsdeck-host/packages/updates/0123456789abcdef: |
    tool 1-1 1-2
  /var/lib/opsdeck-host/packages/tool_1-1_all.deb: ''
commands:
  'apt-mark showhold': ''
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    tzdata installed
  'dpkg-query -W -f ${Package}_*': |
    tool_1-2_all.deb installed tool
  'apt-get *--simulate*': |
    Remv plugin [5]
    Inst tool [1-2] (1-1 local-deb [all])
review: |
  opsdeck: a:tool: apt would change plugin too: name it as well, or revert the change that brought it first
