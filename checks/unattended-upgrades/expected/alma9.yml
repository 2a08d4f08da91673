state: ok
summary: dnf-automatic.timer is active
valid_until: "2026-11-23T06:40:00Z"
host_columns: {automatic: "on"}
