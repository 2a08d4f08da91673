about: an application exits without its database, and so does the queue that another one needs
origin: written
now: "2027-01-08T10:00:00Z"
samples:
  listeners: {exit: 0, stdout: "/run/opsdeck-listeners\n"}
  host:
    exit: 0
    stdout: |
      {"backend":"shop","container":"proxy","name":"http://shop.example/","proxy":"proxy","result":"error","text":"HTTP 502","upstream":"shop:80"}
      {"backend":"blog","container":"proxy","name":"http://blog.example/","proxy":"proxy","result":"error","text":"HTTP 502","upstream":"blog:80"}
      {"container_name":"blog","needs":"queue","state":"exited"}
      {"container_name":"db","database":"1","state":"exited"}
      {"container_name":"proxy","state":"running"}
      {"container_name":"queue","needs":"store","state":"restarting"}
      {"container_name":"shop","needs":"db","state":"restarting"}
      {"container_name":"store","state":"paused"}
  bastion: {exit: 0, stdout: ""}
reference:
  services: |
    http://blog.example/ ok loopback container=proxy upstream=blog:80
    http://shop.example/ ok loopback container=proxy upstream=shop:80
    shop:80/inside ok loopback container=shop project=shop
