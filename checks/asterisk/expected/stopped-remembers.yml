state: crit
summary: Asterisk is not running
facts: {gone: [registration provider]}
