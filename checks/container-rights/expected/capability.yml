state: warn
summary: "tracer SYS_PTRACE: this capability can lead out of the container; 1 not in the reference: +tracer SYS_PTRACE"
items:
- name: tracer SYS_PTRACE
  state: warn
  text: this capability can lead out of the container
