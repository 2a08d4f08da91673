about: the socket comes with /run or /; wide characters in a command
origin: made
now: "2026-12-29T03:30:00Z"
samples:
  docker:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE                  COMMAND                                        CREATED              STATUS                  PORTS     NAMES
      ac95795d7801bfe9e7b7365c7301306fe1214821f1322fdd7ae9495703d6a799   127.0.0.1:5000/app:1   "sh -c 'sleep 9999 #日本語日本語日本語日本'"   1 second ago         Up Less than a second             wide
      f0ad6217185797770d7900e7a02dde6f995a6bd5511a8d6ed44fcf283a5f2d3a   127.0.0.1:5000/app:1   "/bin/run"                                     1 second ago         Up Less than a second             harmless
      379c44ebf31a51956605e2be645de6bca0558650ff475aaca9627e476a755dc5   127.0.0.1:5000/app:1   "/bin/run"                                     2 seconds ago        Up 1 second                       root
      47c4e7de5f9b1683bc28df012f9da738081e67285db2db30f7806a2adc6d2e9f   127.0.0.1:5000/app:1   "/bin/run"                                     3 seconds ago        Up 2 seconds                      run
      88c4ba4d18311c45758c3cb4c059e446b29eb8e4ab82296be22126d3ab3de0e3   127.0.0.1:5000/app:1   "/bin/run"                                     About a minute ago   Up About a minute                 wiki-db-1
  podman: {status: absent}
  processes:
    exit: 0
    stdout: |
      453 88c4ba4d1831 00000000a80425fb
      2851 47c4e7de5f9b 00000000a80425fb socket
      2918 379c44ebf31a 00000000a80425fb socket
      2982 f0ad62171857 00000000a80425fb
      3044 ac95795d7801 000001fffeffffff sysfs
reference:
  container-rights: |
    # nothing
