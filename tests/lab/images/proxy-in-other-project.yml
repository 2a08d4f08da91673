about: like proxy-keeps-address, but nginx is in another project
project: blog
files:
  /srv/edge/nginx.conf: |
    user root; daemon off; pid /tmp/pid; error_log stderr;
    events {}
    http {
      access_log off;
      client_body_temp_path /tmp/1; proxy_temp_path /tmp/2; fastcgi_temp_path /tmp/3; uwsgi_temp_path /tmp/4; scgi_temp_path /tmp/5;
      server { listen 80; location / { proxy_connect_timeout 1s; proxy_pass http://blog:8080; } }
    }
  /srv/blog/compose.yaml: |
    services:
      blog: {image: '127.0.0.1:5000/blog:8.1.0', container_name: blog, restart: unless-stopped}
    networks: {default: {name: blog, external: true}}
  /srv/edge/compose.yaml: |
    services:
      edge:
        image: 127.0.0.1:5000/nginx:1.22.1
        restart: unless-stopped
        entrypoint: [/bin/nginx, -e, stderr]
        ports: ['8111:80']
        volumes: ['/usr/lib:/usr/lib:ro', '/usr/lib64:/usr/lib64:ro', '/opt/nginx:/bin/nginx:ro', './nginx.conf:/etc/nginx/nginx.conf:ro']
    networks:
      default: {name: blog, external: true}
then: |
  publish blog:8.1.0 old
  docker network create blog
  docker run -d --name blog-earlier --network blog 127.0.0.1:5000/app:1.0.0
  up /srv/blog
  up /srv/edge
  docker rm -f blog-earlier
  await '[ "$(status_of http://localhost:8111/)" = 200 ]'
later: |
  publish blog:8.2.0 new
test: status_of http://localhost:8111/ | grep 200 && [ "$(version_of blog)" = new ]
review: edge-edge-1 is restarted if blog gets another address
