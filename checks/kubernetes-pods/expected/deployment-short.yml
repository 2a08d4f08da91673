state: warn
summary: "default/web (Deployment): 1 of 3 pods available, and the cluster refuses to create more"
