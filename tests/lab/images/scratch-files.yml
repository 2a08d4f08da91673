about: an ordinary application writes logs, caches and its settings outside its volume; notes were left there by hand
project: tidy
files:
  /srv/tidy/compose.yaml: |
    services:
      tidy:
        image: 127.0.0.1:5000/tidy:1.0.0
        container_name: tidy
        restart: unless-stopped
        init: true
        volumes: ['./data:/data']
        labels: {opsdeck.scratch: /app/store}
        command:
          - sh
          - -c
          - >-
            mkdir -p /app/__pycache__ /app/logs /app/store /var/cache/app /run /app/sessions;
            for file in /app/__pycache__/a.pyc /app/logs/today /app/app.pid /app/store/index.db /var/cache/app/x /run/x /tmp/x /etc/app.conf
            /bin/installed /app/sessions/sess_0123456789abcdef /app/config.js; do cat /version >$$file; done; exec /bin/run
then: |
  publish tidy:1.0.0 old
  up /srv/tidy
  await 'docker exec tidy cat /app/config.js'
  # The start has installed a package; the rest is as if written ten minutes later.
  docker exec tidy sh -c 'mkdir -p /opt/venv/lib/python3/site-packages/a/data; cd /opt/venv/lib/python3/site-packages
    mkdir a-1.dist-info bin; echo x | busybox tee a/token.py a/data/words.txt bin/b
    printf "%s,sha256=x,2\r\n" a/token.py a/data/words.txt ../../bin/b >a-1.dist-info/RECORD
    mkdir /app/session; echo x | busybox tee /app/session/ci_session0123456789klmnop /app/session/Ab0123456789abcdefghijklmnopqrstuvABCDEF
    echo "{\"cookie\":{\"originalMaxAge\":null}}" >/app/session/Xk3_9fQ-2LmZp0aB7cD1eF4gH5iJ6kLm.json
    mkdir -p documents/__pycache__ /var/sessions/staging
    for file in documents/__pycache__/a.pyc /var/sessions/staging/sess_Ab3,dE-fGh1jKlMn0pQrStUvWx /app/logs/01072027.log; do echo x >$file; files="$files $file"; done
    busybox touch -d @$(($(busybox date +%s) + 600)) $files /app/session/*'
  docker exec tidy sh -c 'echo mine >/note; echo too >/etc/Büro; echo ls >/.ash_history'
later: |
  publish tidy:1.1.0 new
test: '[ "$(version_of tidy) $(docker exec tidy cat /note /etc/Büro /app/config.js /etc/app.conf | xargs)" = "new mine too new new" ]'
