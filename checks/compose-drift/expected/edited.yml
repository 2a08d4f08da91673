state: drift
summary: "shop-db-1: differs from its files in: image, variable TZ; shop-old-1: its files no longer have this service; shop/cache: is in the files, but has no container"
items:
  - {name: shop-db-1, state: drift, text: "differs from its files in: image, variable TZ"}
  - {name: shop-old-1, state: drift, text: its files no longer have this service}
  - {name: shop/cache, state: drift, text: "is in the files, but has no container"}
  - {name: /srv/wiki, state: suggestion, text: "its containers are not compared with its files: a variable is not set"}
