current:
  about: the latest releases run, and FTL is one commit ahead
  origin: written
  samples:
    versions:
      stdout: |
        CORE_VERSION=v6.2.2
        CORE_BRANCH=master
        GITHUB_CORE_VERSION=v6.2.2
        WEB_VERSION=v6.3
        GITHUB_WEB_VERSION=v6.3.0
        FTL_VERSION=v6.10-1-g0a1b2c3d
        GITHUB_FTL_VERSION=v6.9.1
    written: {stdout: "1795284000\n"}
  expected: {state: ok, summary: Pi-hole v6.2.2 is up to date}
behind:
  about: two parts have newer releases, and the web interface is not installed
  origin: written
  samples:
    versions:
      stdout: |
        CORE_VERSION=v5.18.4
        GITHUB_CORE_VERSION=v6.2.2
        WEB_VERSION=null
        GITHUB_WEB_VERSION=null
        FTL_VERSION=v6.9
        GITHUB_FTL_VERSION=v6.10
    written: {stdout: "1795284000\n"}
  expected:
    state: ok
    summary: 2 updates available
    columns:
      Pi-hole core: {from: v5.18.4, to: v6.2.2, class: major}
      Pi-hole FTL: {from: v6.9, to: v6.10, class: minor}
unanswered:
  about: GitHub has not answered about one part, and another follows a branch
  origin: written
  samples:
    versions:
      stdout: |
        CORE_VERSION=v6.2.2
        CORE_BRANCH=master
        GITHUB_CORE_VERSION=
        FTL_VERSION=vDev-0a1b2c3
        FTL_BRANCH=development
        GITHUB_FTL_VERSION=null
    written: {stdout: "1795284000\n"}
  expected:
    state: ok
    summary: not known whether Pi-hole is up to date; 2 suggestions
stale:
  about: the daily job no longer runs
  origin: written
  samples:
    versions: {stdout: "CORE_VERSION=v6.0.1\nGITHUB_CORE_VERSION=v6.0.1\n"}
    written: {stdout: "1760000000\n"}
  expected:
    state: ok
    summary: not known whether Pi-hole is up to date; 1 suggestion
    items:
      - {name: Pi-hole, state: suggestion, text: "has not looked for releases since 2025-10-09: does /etc/cron.d/pihole run?"}
missing:
  about: an old Pi-hole has no such file
  origin: written
  samples:
    versions: {exit: 1, stderr: "cat: /etc/pihole/versions: No such file or directory\n"}
    written: {exit: 1}
  expected:
    state: unknown
    summary: "cannot read its versions from /etc/pihole/versions: run `pihole updatechecker`, or `pihole -up` if it is too old for that file"
