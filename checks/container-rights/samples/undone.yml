about: the same after it was fixed
origin: made
now: "2026-12-29T03:30:00Z"
samples:
  docker:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE                  COMMAND      CREATED         STATUS         PORTS     NAMES
      7f151a9f9e3ca0f6397e39ba2f1fb500b3f7a31920dded9ded239e6ab9ebe01d   127.0.0.1:5000/app:1   "/bin/run"   2 minutes ago   Up 2 minutes             wiki-db-1
      7bbf2c6de3cbaef77906e7c25112f0318ee7534a24a1806928042ca75d0976cf   127.0.0.1:5000/app:1   "/bin/run"   2 minutes ago   Up 2 minutes             wiki-backup-1
  podman: {status: absent}
  processes:
    exit: 0
    stdout: |
      448 7bbf2c6de3cb 000001fffeffffff sysfs socket
      455 7f151a9f9e3c 00000000a80425fb
reference:
  container-rights: |
    # nothing
