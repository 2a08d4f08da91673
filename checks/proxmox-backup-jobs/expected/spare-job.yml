state: ok
summary: "1 job enabled, 1 disabled as allowed"
