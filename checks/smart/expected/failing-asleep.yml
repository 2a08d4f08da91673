state: crit
summary: '/dev/sdc: SMART says that it is failing: copy its data and replace it'
