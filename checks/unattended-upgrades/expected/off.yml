state: warn
summary: "automatic updates off: APT::Periodic::Unattended-Upgrade is 0; 1 not in the reference: +automatic updates off"
host_columns:
  automatic: "off"
metrics:
  age: 1663.0
valid_until: "2026-11-23T06:40:00Z"
