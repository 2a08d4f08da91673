# Add this to exceptions.yml at the top of the ops repo.
- {tags: [linux], check: sudoers, path: etc/sudoers.d/README, reason: comes with the sudo package}
