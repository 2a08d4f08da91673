state: crit
summary: "unattended upgrades are off (APT::Periodic::Unattended-Upgrade is 0)"
metrics:
  age: 1663.0
valid_until: "2026-11-25T06:12:18Z"
host_columns: {automatic: "off"}
