state: ok
summary: "running, version 1.41.3.9314-a0bfb8370, 2 libraries (this check is untested)"
