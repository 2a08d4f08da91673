about: the image of PostgreSQL 18 would not find the data in its mount
origin: written
step:
  compose: /srv/shop
  do: update
  from: postgres:17
  to: postgres:18@sha256:1818181818181818181818181818181818181818181818181818181818181818
commands:
  'docker ps -q': c1
  'docker compose version': Docker Compose version 2.26.1
  'docker ps -aq *': c1
  'docker ps --format *': ''
  'docker image inspect -f {{.Id}} postgres@*': sha256:18
  'docker image inspect *': ''
  'docker volume inspect *': ''
  'docker system dial-stdio': ''
  'docker container inspect -f {{slice .Name 1}} *printf*': shop-db-1 "shop" "db" "/srv/shop/compose.yaml" ""
  'docker container inspect -f *service"}} {{slice .Name 1}} {{.State.Status}}*': db shop-db-1 running postgres:17 sha256:17
  'docker container inspect -f *{{.State.Running}} {{.Config.Image}}*': db true postgres:17
  'docker container inspect -f {{index .Config.Labels "com.docker.compose.project"}} *': shop
  'docker container inspect -f {{range .Config.Env}}*': "PG_MAJOR=17\nPGDATA=/var/lib/postgresql/data\n"
  'docker container inspect -f {{range .Mounts}}{{if or*': "db\tshop_db\t/var/lib/postgresql/data\ttrue\n"
  'docker container inspect -f {{.Path}} *': docker-entrypoint.sh
  'docker container inspect -f {{range .Args}}*': postgres
  'docker container inspect *': ''
  'docker exec shop-db-1 postgres -C data_directory': /var/lib/postgresql/data
  'docker exec shop-db-1 postgres -C archive_mode': 'off'
  'docker exec shop-db-1 postgres -C shared_preload_libraries': ''
  'docker exec -w * find *': ''
  'docker exec -i *psql*': ''
review: |
  opsdeck: a:/srv/shop: the image of PostgreSQL 18 looks for its data in another place: add `PGDATA: /var/lib/postgresql/data` to the environment of the service, and apply that with `do: up`
