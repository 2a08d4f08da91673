state: warn
summary: "/srv/app: 2 commits not pushed to origin/main; /srv/conflict: diverged: 1 commit not pushed, 1 behind origin/main"
items:
  - {name: /srv/stacks, state: suggestion, text: "1 commit of image updates not pushed: set image_push to push such commits"}
  - {name: /srv/app, state: warn, text: 2 commits not pushed to origin/main}
  - {name: /srv/merged, state: suggestion, text: "2 commits of image updates not pushed: set image_push to push such commits"}
  - {name: /srv/diverged, state: suggestion, text: "1 commit of image updates not pushed: set image_push to push such commits"}
  - {name: /srv/conflict, state: warn, text: "diverged: 1 commit not pushed, 1 behind origin/main"}
