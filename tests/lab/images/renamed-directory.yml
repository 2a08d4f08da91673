about: the directory was renamed after the start; the advice keeps the project's volume
project: recipes
files:
  /srv/recipes/compose.yaml: |
    services:
      web: {image: '127.0.0.1:5000/recipes:1.0.0', container_name: recipes, volumes: ['book:/book']}
    volumes: {book: {}}
then: |
  publish recipes:1.0.0 old
  up /srv/recipes
  docker exec recipes sh -c 'echo soup >/book/page'
  mv /srv/recipes /srv/mealie
later: |
  publish recipes:1.0.1 new
held: 'add `name: recipes` to it, which keeps its volumes, and run `docker compose up -d --force-recreate` there'
test: |
  cd /srv/mealie
  echo 'name: recipes' >>compose.yaml
  docker compose --progress quiet up -d --force-recreate
  [ "$(docker exec recipes cat /book/page) $(fact recipes 'index .Config.Labels "com.docker.compose.project.working_dir"')" = 'soup /srv/mealie' ]
