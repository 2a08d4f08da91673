state: crit
summary: "wiki:8080: no longer listens; 2 not in the reference, 1 missing: -charts:3002 ok loopback container=charts; +charts:3003 ok loopback container=charts; +wiki:80/inside ok loopback container=wiki"
