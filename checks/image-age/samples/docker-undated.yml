about: reproducible images have no date, or one in 1970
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
      REPOSITORY   TAG   DIGEST                                                                    IMAGE ID                                                                  CREATED        SIZE
      caddy        2     sha256:966a15c6feeb8cc2014a177a3782c3e789ce4de66b1145ebc7f8701e205d2778   sha256:753ae9ab061bffb7bcb80a5847040f2b4203e9002405bdf48f09883b3cf27bf2   3 weeks ago    41MB
      api          3     sha256:ce0634e012752fb4e52d9703b86c8c41e5bf4124ff572d6c9fa99bc28131c043   sha256:fd1172000af26506d2c1e4784955c5b2571998fb0c2c3ebde595a49612635643   N/A            41MB
      shop         7     sha256:df20a286c70e9eab699796834326170b6c37690b3004615912c42e56c6f5be5c   sha256:6cdccb4435acb46850f1b93bcd204c2d3e32655e312c85e30cbd9a6cab3339d4   56 years ago   41MB
      base         1     sha256:c2d0da0251f952aa0a61276406d4a48ae94fd7eca84c0fddf94c89471790708c   sha256:0009d8549094fdfcb6d9eab7819db500fdfb801c03c16dc3b33ac52cc20d644c   N/A            41MB
  docker_ps:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE     COMMAND    CREATED      STATUS      PORTS   NAMES
      1241936d4dd3aad68fe7bfbdfe854b935926bc678fc72377e15166078916227a   caddy:2   "/start"   3 days ago   Up 3 days           proxy
      14c2529eb4498c5d1ffd6915d05bf58a91bdda796af59f41d480d11c099d0479   api:3     "/start"   3 days ago   Up 3 days           api
      8d9001d32c6a703d95921a77115050f33dd823d3f1730bd35215dcbecad6dc20   shop:7    "/start"   3 days ago   Up 3 days           shop
