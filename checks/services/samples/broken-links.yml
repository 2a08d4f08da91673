about: a database and php-fpm have stopped, a container has left the proxy's network behind a login, and nginx has an old address
origin: written
now: "2027-01-08T10:00:00Z"
previous:
  services:
    - {name: "http://photos.example/", backend: photos, upstream: "photos:80", connected: "1"}
    - {name: "http://php.example:81/", scripts: php8.4-fpm.service}
samples:
  listeners: {exit: 0, stdout: "/run/opsdeck-listeners\n"}
  host:
    exit: 0
    stdout: |
      {"backend":"shop","connected":"1","container":"proxy","inner":"shop:80/inside","name":"http://shop.example/","proxy":"proxy","result":"error","text":"HTTP 500","upstream":"shop:80"}
      {"container":"shop","name":"shop:80/inside","result":"error","text":"HTTP 500"}
      {"container":"proxy","indirect":"login","ms":"1","name":"http://photos.example/","proxy":"proxy","result":"answered","text":"HTTP 401","upstream":"photos:80"}
      {"backend":"blog","connected":"1","container":"proxy","inner":"blog:80/inside","name":"http://blog.example/","proxy":"proxy","result":"error","text":"HTTP 502","upstream":"blog:80"}
      {"container":"blog","ms":"1","name":"blog:80/inside","result":"answered","text":"HTTP 200"}
      {"container":"proxy","indirect":"login","ms":"1","name":"http://nas.example/","proxy":"proxy","result":"answered","text":"HTTP 302","upstream":"192.0.2.9:5000"}
      {"name":"http://php.example:81/","result":"error","scripts":"-","text":"HTTP 502","unit":"nginx.service"}
      {"container_name":"blog","state":"running"}
      {"container_name":"db","database":"1","state":"exited"}
      {"container_name":"photos","state":"running"}
      {"container_name":"proxy","state":"running"}
      {"container_name":"shop","needs":"db","state":"running"}
  bastion: {exit: 0, stdout: ""}
reference:
  services: |
    blog:80/inside ok loopback container=blog
    http://blog.example/ ok loopback container=proxy upstream=blog:80
    http://nas.example/ ok loopback container=proxy upstream=192.0.2.9:5000
    http://photos.example/ ok loopback container=proxy upstream=photos:80
    http://php.example:81/ ok loopback unit=nginx.service
    http://shop.example/ ok loopback container=proxy upstream=shop:80
    shop:80/inside ok loopback container=shop
