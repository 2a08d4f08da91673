state: warn
summary: "apt cannot install anything: dpkg was interrupted, you must manually run 'dpkg --configure -a' to correct the problem."
metrics:
  updates: 0.0
  security: 0.0
valid_until: "2026-11-24T22:26:41Z"
