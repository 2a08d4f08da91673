state: drift
summary: "shop-admin-1: differs from its files in: restart"
