about: Proxmox VE 9.3 with one container
origin: made
now: '2027-01-08T19:18:12Z'
samples:
  status:
    exit: 0
    stdout: |
      [{"id":"quorum","node":"node1","quorate":1,"status":"OK","type":"quorum"},{"id":"master","node":"node1","status":"node1 (active, Fri Jan  8 19:18:05 2027)","timestamp":1799435885,"type":"master"},{"armed-state":"armed","id":"fencing","node":"node1","status":"armed (CRM watchdog active)","type":"fencing"},{"id":"lrm:node1","maintenance-request-queued":0,"maintenance-requested":0,"node":"node1","status":"node1 (active, watchdog active, Fri Jan  8 19:18:10 2027)","timestamp":1799435890,"type":"lrm"},{"id":"lrm:node2","maintenance-request-queued":0,"maintenance-requested":0,"node":"node2","status":"node2 (idle, watchdog standby, Fri Jan  8 19:18:09 2027)","timestamp":1799435889,"type":"lrm"},{"auto-rebalance":1,"crm_state":"started","failback":1,"id":"service:ct:102","max_relocate":1,"max_restart":1,"node":"node1","request_state":"started","sid":"ct:102","state":"started","status":"ct:102 (node1, started)","type":"service"}]
