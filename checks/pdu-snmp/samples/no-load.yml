about: "a tree without load or sensors"
origin: made
now: 2026-11-22T03:00:00Z
params:
  pdus:
    - name: "rack1"
      host: "127.0.0.1"
      tree: ".1.3.6.1.2.1.1"
samples:
  walk:
    each:
      - name: "rack1"
        exit: 0
        stdout: |
          .1.3.6.1.2.1.1.1.0 "Linux vm 6.18.44-custom #1 SMP PREEMPT_DYNAMIC @0 x86_64"
          .1.3.6.1.2.1.1.2.0 .1.3.6.1.4.1.8072.3.2.10
          .1.3.6.1.2.1.1.3.0 0:0:00:02.18
          .1.3.6.1.2.1.1.4.0 "root"
          .1.3.6.1.2.1.1.5.0 "pdu"
          .1.3.6.1.2.1.1.6.0 "Unknown"
          .1.3.6.1.2.1.1.8.0 0:0:00:00.00
          .1.3.6.1.2.1.1.9.1.2.1 .1.3.6.1.6.3.10.3.1.1
          .1.3.6.1.2.1.1.9.1.2.2 .1.3.6.1.6.3.11.3.1.1
          .1.3.6.1.2.1.1.9.1.2.3 .1.3.6.1.6.3.15.2.1.1
          .1.3.6.1.2.1.1.9.1.2.4 .1.3.6.1.6.3.1
          .1.3.6.1.2.1.1.9.1.2.5 .1.3.6.1.6.3.16.2.2.1
          .1.3.6.1.2.1.1.9.1.2.6 .1.3.6.1.2.1.49
          .1.3.6.1.2.1.1.9.1.2.7 .1.3.6.1.2.1.50
          .1.3.6.1.2.1.1.9.1.2.8 .1.3.6.1.2.1.4
          .1.3.6.1.2.1.1.9.1.2.9 .1.3.6.1.6.3.13.3.1.3
          .1.3.6.1.2.1.1.9.1.2.10 .1.3.6.1.2.1.92
          .1.3.6.1.2.1.1.9.1.3.1 "The SNMP Management Architecture MIB."
          .1.3.6.1.2.1.1.9.1.3.2 "The MIB for Message Processing and Dispatching."
          .1.3.6.1.2.1.1.9.1.3.3 "The management information definitions for the SNMP User-based Security Model."
          .1.3.6.1.2.1.1.9.1.3.4 "The MIB module for SNMPv2 entities"
          .1.3.6.1.2.1.1.9.1.3.5 "View-based Access Control Model for SNMP."
          .1.3.6.1.2.1.1.9.1.3.6 "The MIB module for managing TCP implementations"
          .1.3.6.1.2.1.1.9.1.3.7 "The MIB module for managing UDP implementations"
          .1.3.6.1.2.1.1.9.1.3.8 "The MIB module for managing IP and ICMP implementations"
          .1.3.6.1.2.1.1.9.1.3.9 "The MIB modules for managing SNMP Notification, plus filtering."
          .1.3.6.1.2.1.1.9.1.3.10 "The MIB module for logging SNMP Notifications."
          .1.3.6.1.2.1.1.9.1.4.1 0:0:00:00.00
          .1.3.6.1.2.1.1.9.1.4.2 0:0:00:00.00
          .1.3.6.1.2.1.1.9.1.4.3 0:0:00:00.00
          .1.3.6.1.2.1.1.9.1.4.4 0:0:00:00.00
          .1.3.6.1.2.1.1.9.1.4.5 0:0:00:00.00
          .1.3.6.1.2.1.1.9.1.4.6 0:0:00:00.00
          .1.3.6.1.2.1.1.9.1.4.7 0:0:00:00.00
          .1.3.6.1.2.1.1.9.1.4.8 0:0:00:00.00
          .1.3.6.1.2.1.1.9.1.4.9 0:0:00:00.00
          .1.3.6.1.2.1.1.9.1.4.10 0:0:00:00.00
