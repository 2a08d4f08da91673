state: crit
summary: "Rule 40112: rule 40112, level 12, a->syslog; Rule 500: rule 500, level 7, a->syslog; Rule 501: rule 501, level 7, a->syslog; Rule 502: rule 502, level 7, a->syslog; and 46 more"
