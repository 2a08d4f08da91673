about: a container of another project uses the network of the updated one
project: vpn
files:
  /srv/vpn/compose.yaml: |
    services:
      vpn: {image: '127.0.0.1:5000/vpn:3.1.0', container_name: vpn, restart: unless-stopped}
  /srv/fetcher/compose.yaml: |
    services:
      fetcher:
        image: 127.0.0.1:5000/app:1.0.0
        container_name: fetcher
        restart: unless-stopped
        network_mode: container:vpn
        environment: [PORT=8090]
then: |
  publish vpn:3.1.0 old
  up /srv/vpn
  up /srv/fetcher
later: |
  publish vpn:3.2.0 new
test: docker exec fetcher ls /sys/class/net | grep eth0
review: fetcher uses the network or processes of vpn
