state: warn
summary: "/srv/app: 2 commits not pushed to origin/main"
items:
  - {name: /srv/stacks, state: suggestion, text: "1 commit of image updates not pushed: set image_push to push such commits"}
  - {name: /srv/app, state: warn, text: 2 commits not pushed to origin/main}
