about: Docker is not running
origin: written
now: 2026-11-22T01:00:00Z
samples:
  checkouts: {exit: 255, stderr: "Docker does not answer\n"}
