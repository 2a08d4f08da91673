about: a service uses most settings that Compose has, and none counts as a difference
project: sink
files:
  /srv/sink/.env: |
    TOKEN='a$b "c" ü<>'
  /srv/sink/more.env: |
    MORE=1
  /srv/sink/secret: |
    word
  /srv/sink/compose.yaml: |
    services:
      sink:
        image: 127.0.0.1:5000/sink:1.0.0
        container_name: sink
        profiles: [extra]
        hostname: basin
        domainname: example
        user: '0:0'
        working_dir: /tmp/
        entrypoint: /bin/sh -c 'exec /bin/run'
        stop_signal: SIGTERM
        stop_grace_period: 2s
        env_file: more.env
        environment: [TOKEN, UNSET, EMPTY=, 'DOLLAR=$$HOME', 'MISSING=${NOWHERE}', OF_IMAGE=mine]
        labels: {traefik.rule: 'Host(`a`) && $$x', number: 1}
        ports: ['8120:8080', '127.0.0.1:8121-8122:81-82', '8123:53/udp', '9000', {target: 90, published: 8124}, '[::1]:8125:85']
        expose: [7000]
        volumes: ['./a/../data/:/data/', 'named:/named', /unnamed, '/etc/hostname:/name:ro', {type: tmpfs, target: /memory}, '~/sink:/home']
        tmpfs: ['/run:size=1m']
        secrets: [word, {source: word, target: other}]
        configs: [settings]
        networks: {default: {aliases: [basin]}, fixed: {ipv4_address: 172.31.77.7, mac_address: '00:16:3E:00:00:07'}}
        dns: 127.0.0.1
        dns_search: [example]
        extra_hosts: ['one:127.0.0.2', 'host.docker.internal:host-gateway', 'six:::1']
        cap_add: [net_admin, CAP_SYS_NICE]
        cap_drop: [MKNOD]
        security_opt: ['no-new-privileges:true']
        devices: ['/dev/null:/dev/nothing']
        group_add: [44, root]
        sysctls: [net.ipv4.ip_unprivileged_port_start=0]
        ulimits: {nofile: 1000}
        shm_size: 16m
        read_only: true
        logging: {driver: json-file, options: {max-size: 1m}}
        healthcheck: {test: cat /version, interval: 1s}
        deploy: {resources: {limits: {memory: 64M}}, restart_policy: {condition: on-failure, max_attempts: 3}}
      twins:
        image: 127.0.0.1:5000/sink:1.0.0
        restart: on-failure:2
        network_mode: bridge
        pid: service:sink
        volumes_from: [store]
        profiles: [extra]
        mem_limit: 32m
        ulimits: {nofile: {soft: 900, hard: 1000}}
        configs: [{source: inline, target: /data/keys.yml}]
        healthcheck: {disable: true}
      store: {image: '127.0.0.1:5000/nginx:1.22.1', volumes: ['./store:/store', /spool]}
    volumes: {named: {}}
    secrets: {word: {file: ./secret}}
    configs: {settings: {file: ./more.env}, inline: {content: "ü $$x\n${TOKEN}\n"}}
    networks: {fixed: {ipam: {config: [{subnet: 172.31.77.0/24}]}}}
then: |
  publish sink:1.0.0 old -c 'ENV OF_IMAGE=theirs KEPT=old' -c 'VOLUME /volume' -c 'LABEL version=1'
  (cd /srv/sink; HOME=/home/max docker compose --progress quiet --profile extra up -d --scale twins=2)
later: |
  publish sink:1.1.0 new -c 'ENV OF_IMAGE=theirs KEPT=new' -c 'VOLUME /volume' -c 'LABEL version=2'
test: '[ "$(version_of sink) $(version_of sink-twins-1) $(version_of sink-twins-2)" = "new new new" ] && fact sink .Mounts | grep /home/max/sink'
