about: a change has taken an application down, and nginx still has its site; the container of another site was removed by hand
origin: written
now: '2026-11-22T06:30:00Z'
params:
  opsdeck_retired: [{id: P-5, at: 1795328990, containers: [blog]}]
previous:
  services:
  - {name: 'http://blog.example/', backend: blog, upstream: 'blog:80', proxy: nginx, connected: '1'}
  - {name: 'http://wiki.example/', backend: wiki, upstream: 'wiki:80', proxy: nginx, connected: '1'}
samples:
  listeners: {exit: 0, stdout: /run/opsdeck-listeners}
  bastion: {exit: 0, stdout: ''}
  host:
    exit: 0
    stdout: |
      {"name": "http://blog.example/", "container": "nginx", "proxy": "nginx", "upstream": "blog:80", "result": "error", "text": "HTTP 502"}
      {"name": "http://wiki.example/", "container": "nginx", "proxy": "nginx", "upstream": "wiki:80", "result": "error", "text": "HTTP 502"}
      {"container_name": "nginx", "state": "running"}
