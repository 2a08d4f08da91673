state: warn
summary: "tailscaled reports: A security update from version 1.90.1 to 1.92.0 is available."
