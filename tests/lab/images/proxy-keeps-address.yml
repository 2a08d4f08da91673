about: nginx of the same project has looked up the application only at its start; the new container gets another address
project: pages
files:
  /srv/pages/nginx.conf: |
    user root; daemon off; pid /tmp/pid; error_log stderr;
    events {}
    http {
      access_log off;
      client_body_temp_path /tmp/1; proxy_temp_path /tmp/2; fastcgi_temp_path /tmp/3; uwsgi_temp_path /tmp/4; scgi_temp_path /tmp/5;
      server { listen 80; location / { proxy_connect_timeout 1s; proxy_pass http://pages:8080; } }
    }
  /srv/pages/compose.yaml: |
    services:
      pages: {image: '127.0.0.1:5000/pages:8.1.0', container_name: pages, restart: unless-stopped}
      pages-web:
        image: 127.0.0.1:5000/nginx:1.22.1
        restart: unless-stopped
        entrypoint: [/bin/nginx, -e, stderr]
        ports: ['8110:80']
        volumes: ['/usr/lib:/usr/lib:ro', '/usr/lib64:/usr/lib64:ro', '/opt/nginx:/bin/nginx:ro', './nginx.conf:/etc/nginx/nginx.conf:ro']
    networks:
      default: {name: pages, external: true}
then: |
  publish pages:8.1.0 old
  docker network create pages
  docker run -d --name pages-earlier --network pages 127.0.0.1:5000/app:1.0.0
  (cd /srv/pages; docker compose --progress quiet up -d pages)
  up /srv/pages
  docker rm -f pages-earlier
  await '[ "$(status_of http://localhost:8110/)" = 200 ]'
later: |
  publish pages:8.2.0 new
test: status_of http://localhost:8110/ | grep 200 && [ "$(version_of pages)" = new ]
review: pages-pages-web-1 is restarted if pages gets another address
