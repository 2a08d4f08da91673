title: S3 endpoints
about: >
  Checks that S3 services answer (Garage, Ceph RGW, SeaweedFS, AWS and others). No login is needed: a refusal in the
  words of S3 shows that the service works.
system: S3
list: 5
applies: {tags: [s3]}
every: 5m
fail_after: 2
params:
  s3_endpoints:
    type: list
    required: true
    help: the endpoints to ask
    keys:
      url: {type: text, required: true, help: the address to request}
      curl: {type: text, default: /dev/null,
        help: "a curl config file on the host with a CA certificate, or aws-sigv4 and a user"}
  s3_slow: {type: number, unit: seconds, default: 5, help: how long an answer may take}
commands:
  endpoint:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{each.curl}", -w, "\\n%{json}",
      "{each.url}"]
    exits: any
    timeout: 15s
    read: http
    cap: 2M # a bucket lists up to 1000 objects
    each: s3_endpoints
facts: |
  {endpoints: [.endpoint.each[] | select(.status == "ran") | .value as $answer
    | {name, failure: curl_failure, code: $answer.code, seconds: $answer.seconds,
       error: ($answer.text | split("<Code>")[1] // "" | split("</Code>")[0]),
       lists: ($answer.text | contains("<ListAllMyBucketsResult") or contains("<ListBucketResult"))}]}
items: |
  $params.s3_slow as $slow
  | [.endpoints[] | {name} +
      if .failure != null then .failure
      elif .code >= 500 then crit("error: \(.error // "HTTP \(.code)")")
      elif .error == "RequestTimeTooSkewed" then warn("its clock and this host's differ too much")
      elif .error | one_of(["InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken"]) then
        warn("login refused: \(.error)")
      elif .error == "NoSuchBucket" then warn("the bucket does not exist")
      elif .error == null and (.lists | not) then
        unknown("the answer is not from an S3 service (HTTP \(.code)): check its url")
      elif .seconds > $slow then warn("took longer than \($slow) s")
      elif .lists then ok("answers")
      else ok("answers, login required") end]
ok: '"\(.endpoints | length | count_text("endpoint answers"; "endpoints answer"))"'
metrics:
  - {name: seconds, unit: seconds, value: '.endpoints | by_name(.seconds)'}
