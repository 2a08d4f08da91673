title: Image updates
system: Docker Compose
list: 1
about: >
  Finds newer tags and digests for the images of the running Compose projects, and offers one update for each project,
  and another for major versions. The host asks each image's registry once a day, with curl.
roles: [independent]
applies: {tags: [compose]}
every: 30m
view: updates
fail_after: 2
params:
  image_wait_days: {type: number, unit: days, default: 3, help: how long the host must have known a new image before it is proposed}
  image_skip: {type: list, help: "versions that are not proposed, each IMAGE:TAG, or IMAGE:TAG@ and 12 digits of a digest"}
  image_series: {type: list, help: "series to stay on, such as postgres:16 or traefik:3.1"}
commands:
  images:
    argv: [/usr/local/lib/opsdeck/opsdeck-images, report]
    sudo: true
    read: {type: json-lines, empty: true}
    cap: 1M
    timeout: 40s
facts: |
  def base_name: split("/") | last;

  # ---- the candidates of one image, which the host lists with the highest first

  def is_in_series($image): "\($image.repository):\(.version)." as $new
    | [$params.image_series | list[] | "\(.)." | select(. as $series | "\($image.repository):\($image.version)." | startswith($series))]
    | all(. as $series | $new | startswith($series));

  # Word a refusal of the compose step; see FACTS in opsdeck-step(5). Any other text stays as it is.
  def worded($depth): . as $text
    | [capture("^(fact )?(?<code>[a-z0-9-]+)(?<fields>( [a-z]+=\"[^\"]*\")*)$")][0] as $fact
    | ([$fact.fields // "" | capture(" (?<key>[a-z]+)=\"(?<value>[^\"]*)\""; "g")] | from_entries) as $fields
    | $params.opsdeck_wording[$fact.code // ""]
    | if . == null or $depth > 4 then $text
      else gsub("(?<brace>[{}])\\k<brace>|[{](?<name>[a-z]+)(?<nested>:fact)?[}]"; . as $at
        | .brace // ($fields[.name] // "?" | gsub("%22"; "\"") | gsub("%25"; "%") | if $at.nested then worded($depth + 1) else . end))
      end;
  def refusal: .obstacle | if . then worded(0) else null end;

  # Say why no step can apply a candidate. A new digest needs no edit, unless the file names the old one.
  def obstacle($image):
    if .class == "major" and $image.answer.database then "a database needs a migration to another major version"
    elif $image.unexamined then "the host is still looking at its project; a later sweep proposes it"
    else ($image | refusal) // (if .edits then $image.fixed else null end) end;

  def candidates: . as $image
    | [.answer.candidates[]?
       | .to = (if .tag == $image.tag then "\(.tag)@\(.digest[7:19])" else .tag end)
       | select(("\($image.repository):\(.to)" | one_of($params.image_skip) | not) and is_in_series($image))
       | .edits = (.tag != $image.tag or $image.pin != null)
       | .ripe = ([(.seen | num), $now] | min) + $params.image_wait_days * 86400
       | .why_not = (obstacle($image) // (select(.ripe > $now) | "it is new, and waits until \(.ripe | todate[:10])") // null)];

  # ---- images that move together

  # These have the same publisher and version. Docker's official images often share a short version by chance.
  def family: (.repository | ltrimstr("docker.io/") | ltrimstr("library/") | split("/")[:-1]) as $publisher
    | if (.version // "" | split(".") | length) < (if $publisher == [] then 3 else 2 end) then [.image]
      else [$publisher, .version] end;

  def can_go_to($version): any(.candidates[]; .version == $version and .why_not == null);

  def keep_together: . as $family
    | map(.version as $present | .candidates |= map(.version as $version
        | ($family | map(select(can_go_to($version) | not)) | first) as $other
        | if .why_not or $version == $present or $other == null then .
          else .why_not = "it moves together with \($other.repository | base_name), which cannot go to that version yet" end));

  # ---- updates and offers

  # The best candidate that can be applied, and the highest if that is another.
  def best: (map(select(.why_not == null))[0] | values), (.[0] | select(.why_not));

  def updates: . as $image
    | .candidates | (map(select(.class != "major")), map(select(.class == "major"))) | best
    | . + {what: $image.repository, from: $image.tag, image: $image.image, present: $image.version, held: (.why_not and .why_not == ($image | refusal)),
           project: $image.name, directory: $image.directory, partial: $image.partial, in: (if .edits then $image.in else [] end)};

  def step: ([.[].in[]] | unique) as $files
    | {compose: .[0].directory, do: (if all(.verb == "patch") then "patch" else "update" end), from: map(.image),
       to: map("\(if .tag == .from then .image | split("@")[0] else "\(.what):\(.tag)" end)@\(.digest)")}
      + (if $files == [] then {} else {in: $files} end)
      + if any(.partial) then {backup: "partial"} else {} end;

  def title: "Update \(.[0].project): \(map("\(.what | base_name) \(.from) to \(.to)") | join(", "))"
    | if length > 160 then .[:157] + "..." else . end;

  def reason: [(select(.[0].class == "major") | "This may be a new major version: read the release notes."),
               (map(.notes | values) | unique[] | "Release notes: \(.)")]
    | if . == [] then "The registry has newer images." else join("\n") end;

  def offer: (map(select(.why_not == null)) as $ready | if $ready == [] then . else $ready end)
    | map(.class) as $classes
    | {name: (.[0].directory + if $classes[0] == "major" then " major" else "" end),
       class: first(("major", "minor", "patch", "digest") | select(one_of($classes))),
       title: title, reason: reason, updates: map({what, from, to, class, notes})}
      + if .[0].why_not then {why_not: .[0].why_not} else {steps: [step]} end;

  # ---- what an auto rule may install

  # An image's name up to the last number of its tag. Nothing if the tag has fewer than three numbers.
  def patch_series: "\(.repository):\(.tag // "" | match("^([a-z][a-z0-9]*-)*?v?([0-9]+[.]){2,}(?=[0-9])").string)";

  def only_patches: ([patch_series] != []) as $has_series
    | .candidates |= map(select($has_series and .verb == "patch" and (.class | IN("patch", "digest"))));

  # For the images of one project: the words of its boundary line, and the patches that wait, even behind a minor version.
  def automatic: {files: ([.[].in[]?] | unique), series: (map(patch_series) | unique)}
    + ([map(only_patches) | group_by(family)[] | keep_together[] | updates | select(.why_not == null and .partial == null)]
       | if . == [] then {} else offer | {name, title, reason, steps} end);

  [.images.value[]? | .version = .answer.version | .candidates = candidates] as $images
  | [$images | group_by([.directory, family])[] | keep_together[] | updates] as $updates
  | {offers: ($updates | group_by([.directory, .class == "major"]) | map(offer)),
     updates: ($updates | map({project, directory, what, from, to, class, notes, why_not, held, present, version})),
     automatic: ($images | group_by(.directory) | map({key: "patch:\(.[0].directory)", value: automatic}) | from_entries),
     unanswered: [$images[] | select(.unasked == null and (.answer == null or .answer.error))
       | {project: .name, what: .repository, from: .tag, registry, error: .answer.error, asked: (.answer.asked | num)}],
     answered: ($images | map(select(.answer and .answer.error == null)) | length),
     unasked: ($images | map(select(.unasked)) | length)}
items: |
  def name: "\(.project)/\(.what | split("/") | last)";

  # A registry that fails for a night is no alarm. One that has stopped answering for a week is.
  def unanswered:
    if .error == null then ok("\(.registry) has not been asked yet")
    elif .asked and $now - .asked > 7 * 86400 then unknown("\(.registry) cannot be asked since \(.asked | todate[:10]): \(.error)")
    else suggestion("\(.registry) cannot be asked: \(.error)") end;

  # An image can have several rows, whose names must differ.
  def numbered: group_by(.name) | map(to_entries[] | .value + if .key > 0 then {name: "\(.value.name) (\(.key + 1))"} else {} end);

  [((.offers | by_name(.title)) as $titles | .updates[] | .what as $what
    | {name: name, from, to, class, notes,
       hidden: {offer: $titles[.offer // ""], rule: "patch:\(.directory)",
                version: "\(.what):\(.to)", series: ((.series | values | "\($what):\(.)") // null)}}
      + if .held then suggestion("held back: \(.why_not)") elif .why_not then ok("not proposed: \(.why_not)") else ok("can be updated") end),
   (.unanswered[] | {name: name, from} + unanswered)]
  | numbered
ok: |
  [(.updates | length | select(. > 0) | count_text("update"; "updates") + " available"),
   (select(.updates == [] and .answered > 0) | "no updates for \(.answered | count_text("image"; "images"))"),
   (.unanswered | length | select(. > 0) | "no answer about \(count_text("image"; "images"))"),
   (.unasked | select(. > 0) | "\(count_text("image has"; "images have")) no tag in a registry")]
  | if . == [] then "no Compose project is running" else join(", ") end
columns:
  - {name: from, position: 10, help: the version that is in use}
  - {name: to, position: 20, help: the version that is available}
  - {name: class, position: 30, help: 'security, patch, minor, digest or major'}
  - {name: notes, position: 70, help: where to read what has changed}
steps:
  - {param: image_skip, add: "{hidden.version}", title: "skip {hidden.version}"}
  - {param: image_series, add: "{hidden.series}", title: "stay on the series {hidden.series}"}
valid_until: .ripe | next_time($now; 21600)
detect: {paths: [/usr/libexec/docker/cli-plugins/docker-compose, /usr/lib/docker/cli-plugins/docker-compose]}
