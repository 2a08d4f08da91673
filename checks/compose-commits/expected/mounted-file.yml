state: ok
summary: 1 new commit
items:
  - {name: stacks@bf1d8cc, state: ok, text: touches plain}
