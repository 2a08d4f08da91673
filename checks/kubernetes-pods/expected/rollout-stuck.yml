state: warn
summary: "default/web (Deployment): 1 of 1 pod available, and the cluster refuses to create more"
