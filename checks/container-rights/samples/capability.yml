about: a new container with two capabilities, in the PID namespace of the host
origin: made
now: "2026-12-29T03:30:00Z"
samples:
  docker:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE                  COMMAND      CREATED                  STATUS                  PORTS     NAMES
      0407cc4d5e46b6afd55c0e74d63f6f7ff2903f1027c21bace4ca24311fad2716   127.0.0.1:5000/app:1   "/bin/run"   Less than a second ago   Up Less than a second             tracer
      7f151a9f9e3ca0f6397e39ba2f1fb500b3f7a31920dded9ded239e6ab9ebe01d   127.0.0.1:5000/app:1   "/bin/run"   2 minutes ago            Up 2 minutes                      wiki-db-1
  podman: {status: absent}
  processes:
    exit: 0
    stdout: |
      455 7f151a9f9e3c 00000000a80425fb
      3295 0407cc4d5e46 00000000a80c35fb
reference:
  container-rights: |
    # nothing
