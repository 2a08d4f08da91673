about: data, keys and settings are where a quick look would take them for programs, scratch or defaults
project: quiet
files:
  /srv/quiet/compose.yaml: |
    x-same: &same {image: '127.0.0.1:5000/quiet:1.0.0', network_mode: none}
    services:
      books: {<<: *same, container_name: books}
      copied: {<<: *same, container_name: copied}
      keys:
        <<: *same
        container_name: keys
        command: [sh, -c, '[ -f /etc/app.env ] || cat /proc/sys/kernel/random/uuid >/etc/app.env; exec /bin/run']
      node:
        <<: *same
        container_name: node
        hostname: ${NODE:-}
        configs: [{source: settings, target: /etc/app.ini}]
        ulimits: {nofile: '${FILES:-1024}'}
    configs:
      settings: {content: 'signups=${SIGNUPS:-open}'}
then: |
  layout='mkdir -p usr/local/bin usr/lib' publish quiet:1.0.0 old
  sleep 2
  echo root:x:0:mine >/root/group
  sleep 1
  NODE=rabbit1 SIGNUPS=closed FILES=4000 up /srv/quiet
  docker exec books sh -c 'mkdir -p /library /usr/lib/app; for file in /library/books.db /usr/lib/app/app.db; do echo x >$file; done'
  docker exec books sh -c 'for n in $(busybox seq 30); do echo x >/www/cgi-bin/$n.db; done'
  docker cp -q /root/group copied:/etc/group
  docker exec copied sh -c 'mkdir -p /app/sessions /usr/lib/unifi/data; echo 12 km | busybox tee /app/sessions/2027-01-06_10-15-00.json /usr/lib/unifi/data/keystore'
  docker exec copied sh -c 'mkdir -p /usr/lib/app; for file in /usr/local/bin/hook.sh /usr/lib/app/patch.py; do echo x >$file; done'
  # As if written ten minutes after the start.
  docker exec copied busybox touch -d "@$(($(date +%s) + 600))" /usr/local/bin/hook.sh /usr/lib/app/patch.py /app/sessions/2027-01-06_10-15-00.json
  # These names only look like those of sessions and logs.
  docker exec copied sh -c 'for file in a/sessions/Interview_with_Grandma_2026-12-2.json b/sessions/session-20270106101500123 c/sessions/TherapySessionNotesJanuary \
    d/sessions/session_notes_for_january.md e/sessions/Interview2026JanuaryWithGrandma f/sessions/objects/0123456789abcdef \
    g/uploads/dive.log h/leveldb/000003.log m/rocksdb/010234.log i/log/audit.sqlite-wal l/logs/uploads/a.db
    do mkdir -p /${file%/*}; echo x >/$file; busybox touch -d @$(($(busybox date +%s) + 600)) /$file; done'
  docker exec copied sh -c 'mkdir /j; echo x >"/j/$(printf "two.log\nlines")"'
  # A package was installed by hand, and another one keeps a key beside its code.
  docker exec copied sh -c 'mkdir -p /k/site-packages/a-1.dist-info; cd /k/site-packages; echo x >a.py; echo a.py,sha256=x,2 >a-1.dist-info/RECORD
    busybox touch -d @$(($(busybox date +%s) + 600)) a.py a-1.dist-info/RECORD'
  docker exec node sh -c 'mkdir -p /venv/site-packages/b; echo x >/venv/site-packages/b/.secret_key'
  await 'docker exec keys cat /etc/app.env'
later: |
  publish quiet:1.1.0 new
held: books has files in no volume.* /library, /usr/lib, /www/cgi-bin
test: |
  lost=$(cd /srv/quiet; docker compose config --format json | /usr/local/lib/opsdeck/opsdeck-images losses copied keys node)
  for line in 'data copied '{/{a,b,c,d,e}/sessions,/f/sessions/objects,/g/uploads,/h/leveldb,/m/rocksdb,/i/log,/j,/k/site-packages,/l/logs/uploads,/etc/group,/app/sessions,/usr/lib/app,/usr/lib/unifi/data,/usr/local/bin/hook.sh} \
    'data keys /etc/app.env' 'data node /venv/site-packages/b' 'differs node '{hostname,ulimits,'config /etc/app.ini'}; do
    grep -qx "$line" <<<"$lost" || { echo "no $line in: $lost" >&2; exit 1; }
  done
