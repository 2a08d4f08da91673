about: sudo refuses
origin: written
now: "2026-12-29T03:30:00Z"
samples:
  tree: {exit: 1, stderr: "sudo: a password is required\n"}
  projects: {exit: 1, stderr: "sudo: a password is required\n"}
reference:
  compose-files: |
    # nothing
