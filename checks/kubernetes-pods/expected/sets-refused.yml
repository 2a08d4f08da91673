state: crit
summary: "shop/db (StatefulSet): 0 of 1 pod available; shop/logs (DaemonSet): 0 of 1 pod available"
