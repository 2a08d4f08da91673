others:
  about: containers of `docker run` and of Podman, one of them up to date
  origin: written
  samples:
    images:
      stdout: |
        {"engine":"docker","name":"wiki","image":"wiki:1.0","repository":"wiki","tag":"1.0","answer":{"version":"1.0","candidates":[{"tag":"1.1","version":"1.1","class":"minor","verb":"update","seen":"1","digest":"sha256:ab"}]}}
        {"engine":"podman","name":"feeds","unit":"feeds.service","image":"x/feeds:2","repository":"x/feeds","tag":"2","answer":{"version":"2","candidates":[{"tag":"2","version":"2","class":"digest","verb":"patch","seen":"1","digest":"sha256:cd"}]}}
        {"engine":"podman","name":"queue","image":"x/queue:7","repository":"x/queue","tag":"7","answer":{"version":"7","candidates":[]}}
  expected:
    state: ok
    summary: 2 updates available, no updates for 1 image
    items:
      - {name: feeds/feeds, state: ok, text: "not proposed: feeds.service starts it: pull the image, and restart that unit"}
      - name: wiki/wiki
        state: ok
        text: "not proposed: it is in no project of Docker Compose: `docker pull` the new image and create the container again, or move it into a project"
    facts: {offers: [], automatic: {}}
uncompared:
  about: a tag without a version, a digest without a tag, a local build, and a Podman that fails
  origin: written
  samples:
    images:
      stdout: |
        {"directory":"/srv/a","name":"a","image":"x/tv:git-0a1b2c3","repository":"x/tv","tag":"git-0a1b2c3","answer":{"unordered":"1","candidates":[]}}
        {"directory":"/srv/b","name":"b","image":"x/db@sha256:ab","repository":"x/db","pin":"sha256:ab","unasked":"it is named by a digest alone"}
        {"directory":"/srv/c","name":"c","image":"c-app","repository":"c-app","tag":"latest","unasked":"the project builds it"}
        {"engine":"podman","name":"podman","image":"containers","unasked":"1","silent":"1"}
  expected:
    state: ok
    summary: 4 images not compared; 3 suggestions
    items:
      - name: a/tv
        state: suggestion
        text: "not compared: opsdeck cannot order such tags, and sees only a new digest behind this one: use a tag like 1.2.3 or latest, or look for newer ones yourself"
      - {name: b/db, state: suggestion, text: "not compared: it has no tag: name it as IMAGE:TAG@DIGEST"}
      - {name: c/c-app, state: ok, text: "not compared: the project builds it: keep it up to date yourself"}
      - {name: podman/containers, state: suggestion, text: "not compared: `podman ps` fails: run it as root to see why"}
never-answered:
  about: a registry has failed since the first try, eight days ago
  origin: written
  samples:
    images:
      stdout: |
        {"directory":"/srv/a","name":"a","image":"x/app:1","registry":"docker.io","repository":"x/app","tag":"1","answer":{"failing":"1794618000","error":"it does not answer"}}
  expected:
    state: unknown
    summary: "a/app: docker.io cannot be asked since 2026-11-14: it does not answer"
