about: Docker is stopped
origin: written
now: '2027-01-01T03:00:00Z'
samples:
  projects: {exit: 2, stderr: "Docker does not run\n"}
  start: {exit: 2, stderr: "Docker does not run\n"}
