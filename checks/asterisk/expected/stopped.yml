state: crit
summary: Asterisk is not running
