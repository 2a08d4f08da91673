about: RestartCount has grown since the last run
origin: made
now: '2026-11-22T06:06:23Z'
params:
  containers:
  - crashy
  - db
  - hungry
  - sock
previous:
  containers:
  - id: 97e9e6b6258764f19489d002e93fce073738c85df9eaba30b5b36a2ac5ba2650
    restarts: 4
samples:
  podman:
    status: absent
  died:
    status: absent
  podman_inspect:
    status: absent
  docker:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE           COMMAND                          CREATED          STATUS                         PORTS     NAMES
      e0d205790f34867914abaeca0b5456f7d2dc9dbdbe65f3e3dfe03ae77525a4b5   lab/busybox:1   "/bin/sh -c 'tail /dev/zero'"    20 seconds ago   Exited (137) 20 seconds ago              hungry
      d49658ce2f724c5c62d4e64c37ec097ef2f76e1b60cb157260f1742183d52895   lab/busybox:1   "/bin/sleep 100000"              21 seconds ago   Up 20 seconds                            sock
      ce4bcf509742be32c03f7d4674fba0401cc17acea34f05881e4a1481c598b3f3   lab/busybox:1   "/bin/sh -c 'exit 4'"            21 seconds ago   Exited (4) 20 seconds ago                failed
      3c42b4c763c8b73989d61ea38e0a5427cee8432678f4b9b689af0cd039f685ba   lab/busybox:1   "/bin/sleep 100"                 21 seconds ago   Created                                  never
      4b6aafd03f702e5097de57b6618bb2a1ad19624797ad9bbac740789fb85bc265   lab/busybox:1   "/bin/sleep 100000"              22 seconds ago   Up 21 seconds (Paused)                   paused1
      0c7a5e4fbbb244e36b3af98e1495140bae84892ab46e01e81528bece0456ba5d   lab/busybox:1   "/bin/true"                      22 seconds ago   Exited (0) 21 seconds ago                oneshot
      97e9e6b6258764f19489d002e93fce073738c85df9eaba30b5b36a2ac5ba2650   lab/busybox:1   "/bin/sh -c 'sleep 1; exit 3'"   22 seconds ago   Restarting (3) 6 seconds ago             crashy
      f5fea6836a674af9fe2d0c95ae04f73106a46d3b11bbd2744473eacb126a5eb1   lab/busybox:1   "/bin/sleep 100000"              23 seconds ago   Up 22 seconds (unhealthy)                db
      8b34d333b949857817d84a69465325fb7ede340c09eada53a3e5452de09ca7d9   lab/busybox:1   "/bin/sleep 100000"              27 seconds ago   Up 26 seconds                            queue
      4d5d3742edd59b2fa754bf46264fc5ea492f76df2fe4d03a346db3ba130a9e32   lab/busybox:1   "/bin/sleep 100000"              27 seconds ago   Up 26 seconds (healthy)                  web
  ended:
    exit: 0
    stdout: ''
  docker_inspect:
    each:
    - name: crashy
      exit: 0
      stdout: |
        [
            {
                "Id": "97e9e6b6258764f19489d002e93fce073738c85df9eaba30b5b36a2ac5ba2650",
                "Created": "2026-11-22T06:06:01.306611845Z",
                "State": {
                    "Status": "running",
                    "Running": true,
                    "Paused": false,
                    "Restarting": false,
                    "OOMKilled": false,
                    "Dead": false,
                    "Pid": 6888,
                    "ExitCode": 0,
                    "Error": "",
                    "StartedAt": "2026-11-22T06:06:23.611032368Z",
                    "FinishedAt": "2026-11-22T06:06:16.941392676Z"
                },
                "Image": "sha256:a00912b92ff2788c10ec977c5d4f5174e6d5dd158756eafa7a4348dd79075929",
                "Name": "/crashy",
                "RestartCount": 7,
                "HostConfig": {
                    "Binds": null,
                    "NetworkMode": "none",
                    "RestartPolicy": {
                        "Name": "always",
                        "MaximumRetryCount": 0
                    },
                    "Privileged": false,
                    "Memory": 0
                },
                "Config": {
                    "Hostname": "97e9e6b62587",
                    "Env": null,
                    "Cmd": [
                        "/bin/sh",
                        "-c",
                        "sleep 1; exit 3"
                    ],
                    "Image": "lab/busybox:1"
                }
            }
        ]
    - name: db
      exit: 0
      stdout: |
        [
            {
                "Id": "f5fea6836a674af9fe2d0c95ae04f73106a46d3b11bbd2744473eacb126a5eb1",
                "Created": "2026-11-22T06:06:00.970588818Z",
                "State": {
                    "Status": "running",
                    "Running": true,
                    "Paused": false,
                    "Restarting": false,
                    "OOMKilled": false,
                    "Dead": false,
                    "Pid": 3509,
                    "ExitCode": 0,
                    "Error": "",
                    "StartedAt": "2026-11-22T06:06:01.266959259Z",
                    "FinishedAt": "0001-01-01T00:00:00Z",
                    "Health": {
                        "Status": "unhealthy",
                        "FailingStreak": 20,
                        "Log": [
                            {
                                "Start": "2026-11-22T06:06:22.697376799Z",
                                "End": "2026-11-22T06:06:22.755118579Z",
                                "ExitCode": 1,
                                "Output": ""
                            }
                        ]
                    }
                },
                "Image": "sha256:a00912b92ff2788c10ec977c5d4f5174e6d5dd158756eafa7a4348dd79075929",
                "Name": "/db",
                "RestartCount": 0,
                "HostConfig": {
                    "Binds": null,
                    "NetworkMode": "none",
                    "RestartPolicy": {
                        "Name": "no",
                        "MaximumRetryCount": 0
                    },
                    "Privileged": false,
                    "Memory": 0
                },
                "Config": {
                    "Hostname": "f5fea6836a67",
                    "Env": null,
                    "Cmd": [
                        "/bin/sleep",
                        "100000"
                    ],
                    "Image": "lab/busybox:1"
                }
            }
        ]
    - name: hungry
      exit: 0
      stdout: |
        [
            {
                "Id": "e0d205790f34867914abaeca0b5456f7d2dc9dbdbe65f3e3dfe03ae77525a4b5",
                "Created": "2026-11-22T06:06:03.044729036Z",
                "State": {
                    "Status": "exited",
                    "Running": false,
                    "Paused": false,
                    "Restarting": false,
                    "OOMKilled": true,
                    "Dead": false,
                    "Pid": 0,
                    "ExitCode": 137,
                    "Error": "",
                    "StartedAt": "2026-11-22T06:06:03.454027835Z",
                    "FinishedAt": "2026-11-22T06:06:03.49527531Z"
                },
                "Image": "sha256:a00912b92ff2788c10ec977c5d4f5174e6d5dd158756eafa7a4348dd79075929",
                "Name": "/hungry",
                "RestartCount": 0,
                "HostConfig": {
                    "Binds": null,
                    "NetworkMode": "none",
                    "RestartPolicy": {
                        "Name": "no",
                        "MaximumRetryCount": 0
                    },
                    "Privileged": false,
                    "Memory": 8388608
                },
                "Config": {
                    "Hostname": "e0d205790f34",
                    "Env": null,
                    "Cmd": [
                        "/bin/sh",
                        "-c",
                        "tail /dev/zero"
                    ],
                    "Image": "lab/busybox:1"
                }
            }
        ]
    - name: sock
      exit: 0
      stdout: |
        [
            {
                "Id": "d49658ce2f724c5c62d4e64c37ec097ef2f76e1b60cb157260f1742183d52895",
                "Created": "2026-11-22T06:06:02.630869408Z",
                "State": {
                    "Status": "running",
                    "Running": true,
                    "Paused": false,
                    "Restarting": false,
                    "OOMKilled": false,
                    "Dead": false,
                    "Pid": 3986,
                    "ExitCode": 0,
                    "Error": "",
                    "StartedAt": "2026-11-22T06:06:03.013630895Z",
                    "FinishedAt": "0001-01-01T00:00:00Z"
                },
                "Image": "sha256:a00912b92ff2788c10ec977c5d4f5174e6d5dd158756eafa7a4348dd79075929",
                "Name": "/sock",
                "RestartCount": 0,
                "HostConfig": {
                    "Binds": [
                        "/run/docker.sock:/var/run/docker.sock"
                    ],
                    "NetworkMode": "none",
                    "RestartPolicy": {
                        "Name": "no",
                        "MaximumRetryCount": 0
                    },
                    "Privileged": false,
                    "Memory": 0
                },
                "Config": {
                    "Hostname": "d49658ce2f72",
                    "Env": null,
                    "Cmd": [
                        "/bin/sleep",
                        "100000"
                    ],
                    "Image": "lab/busybox:1"
                }
            }
        ]
