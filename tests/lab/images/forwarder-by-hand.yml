about: a forwarder that was started by hand has looked the application up once; the new container gets another address
project: back
files:
  /srv/back/compose.yaml: |
    services:
      back: {image: '127.0.0.1:5000/back:2.0.0', container_name: back}
    networks:
      default: {name: back, external: true}
then: |
  publish back:2.0.0 old
  docker network create back
  docker run -d --name earlier --network back 127.0.0.1:5000/app:1.0.0
  up /srv/back
  docker run -d --name forwarder --network back --stop-timeout 1 -p 8140:80 127.0.0.1:5000/app:1.0.0 \
    sh -c 'address=$(busybox ping -c 1 back | busybox sed -n "1s/.*(\(.*\)).*/\1/p"); exec busybox nc -ll -p 80 -e busybox nc $address 8080'
  docker run -d --name relay --network back --stop-timeout 1 -e PGADMIN_PROXY_PASS=http://other,http://me:pw@back:8080/ 127.0.0.1:5000/app:1.0.0
  docker run -d --name client --network back -e DB_HOST=back -e NO_PROXY=localhost,back 127.0.0.1:5000/app:1.0.0
  docker rm -f earlier
later: |
  publish back:2.1.0 new
review: (?s)\A(?!.*client is).*forwarder is restarted if back gets another address.*relay is restarted
test: await 'curl -sm 3 localhost:8140 | grep new'
