state: ok
summary: 7 new commits
items:
  - {name: stacks@4444444, state: ok, text: "touches blog, wiki"}
  - {name: stacks@5555555, state: ok, text: touches proxy}
  - {name: stacks@7777777, state: ok, text: "touches chat, shop"}
facts:
  offers:
    - name: /srv/stacks 4444444444444444444444444444444444444444
      title: "Update stacks: 4 commits, up to Fix the tag of wiki"
      reason: The remote of this checkout has new commits.
      class: minor
      projects: [blog, wiki]
      updates: [{what: stacks, from: "aaaaaaa", to: "4444444", class: commit}]
      steps:
        - {checkout: /srv/stacks, do: pull, from: "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", to: "4444444444444444444444444444444444444444"}
        - {compose: /srv/stacks/blog, do: up}
        - {compose: /srv/stacks/wiki, do: up, images: ["example/wiki:2"]}
    - name: /srv/stacks 5555555555555555555555555555555555555555
      title: "Update stacks: Add a site"
      reason: The remote of this checkout has new commits.
      class: minor
      projects: [proxy]
      updates: [{what: stacks, from: "4444444", to: "5555555", class: commit}]
      steps:
        - {checkout: /srv/stacks, do: pull, from: "4444444444444444444444444444444444444444", to: "5555555555555555555555555555555555555555"}
        - {container: proxy-caddy-1, do: restart, engine: docker}
    - name: /srv/stacks 7777777777777777777777777777777777777777
      title: "Update stacks: 2 commits, up to Update the cache of chat"
      reason: The remote of this checkout has new commits.
      class: minor
      projects: [chat, shop]
      updates: [{what: stacks, from: "5555555", to: "7777777", class: commit}]
      steps:
        - {checkout: /srv/stacks, do: pull, from: "5555555555555555555555555555555555555555", to: "7777777777777777777777777777777777777777"}
        - {compose: /srv/stacks/chat, do: up, images: ["redis:8"]}
        - {compose: /srv/stacks/shop, do: up, images: ["redis:8"]}
