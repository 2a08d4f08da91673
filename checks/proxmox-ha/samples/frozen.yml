about: Proxmox VE 9.3 after disarm-ha freeze
origin: made
now: '2027-01-08T19:18:34Z'
samples:
  status:
    exit: 0
    stdout: |
      [{"id":"quorum","node":"node1","quorate":1,"status":"OK","type":"quorum"},{"id":"master","node":"node1","status":"node1 (active, Fri Jan  8 19:18:25 2027) - disarmed, resource mode: freeze","timestamp":1799435905,"type":"master"},{"armed-state":"disarmed","id":"fencing","node":"node1","resource_mode":"freeze","status":"disarmed, resource mode: freeze (CRM watchdog released)","type":"fencing"},{"id":"lrm:node1","maintenance-request-queued":0,"maintenance-requested":0,"node":"node1","status":"node1 (disarm mode, watchdog released, Fri Jan  8 19:18:30 2027)","timestamp":1799435910,"type":"lrm"},{"id":"lrm:node2","maintenance-request-queued":0,"maintenance-requested":0,"node":"node2","status":"node2 (disarm mode, watchdog released, Fri Jan  8 19:18:29 2027)","timestamp":1799435909,"type":"lrm"},{"auto-rebalance":1,"crm_state":"freeze","failback":1,"id":"service:ct:102","max_relocate":1,"max_restart":1,"node":"node1","request_state":"started","sid":"ct:102","state":"freeze","status":"ct:102 (node1, freeze)","type":"service"}]
