about: images named without a tag, by digest, by ID, and in full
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
      REPOSITORY                  TAG      DIGEST                                                                    IMAGE ID                                                                  CREATED             SIZE
      caddy                       latest   sha256:ff0e96e792fdb221cb65e94c7509d9f236ed2a2a3cb550b84c262ca5f1d93bc0   sha256:b790d59912eabda3afc0bb11ab11a9fbb9b918c48d81e5008d0c7f0788acdf66   3 weeks ago         41MB
      hub.example.org:5000/wiki   latest   sha256:d4b94cf0f2e6baf680668b568d886ef5b14671989c48933469f1f2de4d13c7d7   sha256:851dd6c5b0ad1353cf0340d900f3afcb2c6dc9afb6e9fbe4f5b4e987fdf91818   About an hour ago   41MB
      valkey                      <none>   sha256:090cd459b834adfe7b0e6a6d68ec735d69d14eace53aec75768771020b966195   sha256:024438a82d16907760e4399dc7117fc075e61128f0d6423615370edc434eed3a   2 months ago        41MB
  docker_ps:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE                                                                              COMMAND    CREATED      STATUS      PORTS   NAMES
      1241936d4dd3aad68fe7bfbdfe854b935926bc678fc72377e15166078916227a   caddy                                                                              "/start"   3 days ago   Up 3 days           proxy
      a18b869b2e81c0c529552a3c4fa5c92ed08b98a4e146aed778d71d27517f83ac   index.docker.io/library/caddy                                                      "/start"   3 days ago   Up 3 days           full
      12a435ec8454c6d1c90a1d92812b09af11bee711fbe524d56a8f26ea7c5ccee8   hub.example.org:5000/wiki                                                          "/start"   3 days ago   Up 3 days           wiki
      5e1ecee06a7fc06f305ae5c12acfe7a7f67b8ece7af76932ed3afab00c3c6921   valkey:8@sha256:090cd459b834adfe7b0e6a6d68ec735d69d14eace53aec75768771020b966195   "/start"   3 days ago   Up 3 days           cache
      00b109cf1123a591253cc534b17e5268eb8fc2fbb7d6772de7a55c135ef1282f   valkey@sha256:090cd459b834adfe7b0e6a6d68ec735d69d14eace53aec75768771020b966195     "/start"   3 days ago   Up 3 days           queue
      79891e980747ffbd21e690297394efe764fa56d7e37750f800879fbb2d34571a   b790d59912ea                                                                       "/start"   3 days ago   Up 3 days           trial
