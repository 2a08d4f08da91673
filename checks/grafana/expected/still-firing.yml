state: crit
summary: "Hosts Disk: firing; cannot be evaluated: timeout; Hosts Load: firing; Hosts Heat: firing"
items:
- name: Hosts Disk
  state: crit
  text: "firing; cannot be evaluated: timeout"
- name: Hosts Load
  state: crit
  text: firing
- name: Hosts Heat
  state: crit
  text: firing
