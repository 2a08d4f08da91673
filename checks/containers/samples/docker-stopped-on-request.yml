about: Docker was asked three times to stop and start a container, as for two upgrades and a rollback
origin: made
now: '2026-12-31T23:19:47Z'
previous:
  containers:
  - id: aa0bd936172456705d1b702dea90078826f401d064c59c76b689b888040601e9
    young: 1
    began: 1798759120
samples:
  docker:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE                   STATUS                  PORTS     NAMES
      aa0bd936172456705d1b702dea90078826f401d064c59c76b689b888040601e9   127.0.0.1:5000/wiki:1   Up Less than a second             notes-db-1
  ended:
    exit: 0
    stdout: |
      1798759181 container kill aa0bd936172456705d1b702dea90078826f401d064c59c76b689b888040601e9 <no value>
      1798759181 container die aa0bd936172456705d1b702dea90078826f401d064c59c76b689b888040601e9 143
      1798759183 container kill aa0bd936172456705d1b702dea90078826f401d064c59c76b689b888040601e9 <no value>
      1798759183 container die aa0bd936172456705d1b702dea90078826f401d064c59c76b689b888040601e9 143
      1798759185 container kill aa0bd936172456705d1b702dea90078826f401d064c59c76b689b888040601e9 <no value>
      1798759185 container die aa0bd936172456705d1b702dea90078826f401d064c59c76b689b888040601e9 143
  podman:
    status: absent
  died:
    status: absent
  podman_inspect:
    status: absent
  docker_inspect:
    status: absent
