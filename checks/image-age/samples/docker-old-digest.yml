about: the pinned image is old, though its tag names a new one
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  podman_images:
    status: absent
  podman_ps:
    status: absent
  auto_update:
    status: absent
  docker_images:
    exit: 0
    stdout: |
      REPOSITORY   TAG      DIGEST                                                                    IMAGE ID                                                                  CREATED         SIZE
      valkey       8        sha256:587a85161555f89c271f4699ba612112d3e2013f4ce71b10b4592facd6980cba   sha256:8358ba787e06a81df6ca04922c4511205e6d13d33724ab2465993136678d7c63   5 days ago      41MB
      valkey       <none>   sha256:090cd459b834adfe7b0e6a6d68ec735d69d14eace53aec75768771020b966195   sha256:024438a82d16907760e4399dc7117fc075e61128f0d6423615370edc434eed3a   14 months ago   41MB
  docker_ps:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE                                                                              COMMAND    CREATED      STATUS      PORTS   NAMES
      5e1ecee06a7fc06f305ae5c12acfe7a7f67b8ece7af76932ed3afab00c3c6921   valkey:8@sha256:090cd459b834adfe7b0e6a6d68ec735d69d14eace53aec75768771020b966195   "/start"   3 days ago   Up 3 days           cache
