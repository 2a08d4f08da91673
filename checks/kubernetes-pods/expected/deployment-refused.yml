state: crit
summary: "shop/cart (Deployment): 0 of 3 pods available, and the cluster refuses to create more"
