about: the operator has stopped a service that the application depends on; one job has its image, and another has not
project: jobs
files:
  /srv/jobs/compose.yaml: |
    services:
      app:
        image: 127.0.0.1:5000/jobs:2.0.0
        container_name: jobs
        volumes: ['./data:/data']
        depends_on:
          worker: {condition: service_started}
          edited: {condition: service_started}
          import: {condition: service_completed_successfully}
          migrate: {condition: service_completed_successfully}
      worker: {image: '127.0.0.1:5000/jobs:2.0.0', restart: unless-stopped}
      import: {image: '127.0.0.1:5000/app:1.0.0', volumes: ['./data:/data'], command: [sh, -c, 'echo import >>/data/runs']}
      migrate: {image: '127.0.0.1:5000/jobs:2.0.0', volumes: ['./data:/data'], command: [sh, -c, 'cat /version >>/data/runs; echo pm2 >/.settings']}
      edited:
        image: 127.0.0.1:5000/app:1.0.0
then: |
  publish jobs:2.0.0 old
  up /srv/jobs
  docker stop jobs-worker-1
  echo '    hostname: other' >>/srv/jobs/compose.yaml
later: |
  publish jobs:2.1.0 new
review: the job jobs-migrate-1 runs with the new image
test: |
  [ "$(version_of jobs) $(sort /srv/jobs/data/runs | xargs) $(fact jobs-worker-1 .State.Status)" = 'new import new old exited' ]
  [ "$(fact jobs-edited-1 .State.Status)" = running ] && [ "$(fact jobs-edited-1 .Config.Hostname)" != other ]
