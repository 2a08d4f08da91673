about: the file is not the publisher's
origin: written
now: '2026-12-29T16:50:00Z'
samples:
  status: {exit: 0, stdout: "hello\n"}
