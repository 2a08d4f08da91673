about: node1 reports the disabled job and its own guest; node3 is not watched
origin: written
now: '2026-11-22T01:00:00Z'
params: {name: node2, opsdeck_hosts: [node1, node2]}
samples:
  jobs: {exit: 0, stdout: '[{"id": "nightly", "enabled": 0, "vmid": "101"}, {"id": "weekly", "vmid": "104"}]'}
  uncovered: {exit: 0, stdout: '[{"vmid": 102}, {"vmid": 103}]'}
  members: {exit: 0, stdout: '{"nodename": "node2", "nodelist": {"node1": {"online": 1}, "node2": {"online": 1}, "node3": {"online": 1}}}'}
  places: {exit: 0, stdout: '{"ids": {"101": {"node": "node1"}, "102": {"node": "node2"}, "103": {"node": "node3"}}}'}
  scheduler: {exit: 0, stdout: "active\n"}
  restores: {exit: 0, stdout: ''}
