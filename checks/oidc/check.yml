title: OpenID Connect providers
about: >
  Checks OpenID Connect providers such as Keycloak, Authentik and Dex: the discovery document, whether the provider
  calls itself what its clients call it, and its signing keys.
system: OpenID Connect
list: 5
applies: {tags: [oidc]}
every: 10m
fail_after: 2
params:
  oidc:
    type: list
    required: true
    help: the providers to ask
    keys:
      issuer: {type: text, required: true, help: the issuer as the clients know it}
      keys: {type: text, required: true, help: the address in jwks_uri}
      curl: {type: text, default: /dev/null, help: a curl config file on the host with a CA certificate}
commands:
  discovery:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{each.curl}", -w, "\\n%{json}",
      "{each.issuer}/.well-known/openid-configuration"]
    exits: any
    timeout: 15s
    read: http
    each: oidc
  keys:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{each.curl}", -w, "\\n%{json}",
      "{each.keys}"]
    exits: any
    timeout: 15s
    read: http
    each: oidc
    optional: true
facts: |
  # The length of a key in base64url, where four characters are three bytes.
  def bits: length * 6 / 8 | floor * 8;
  .keys.each as $key_sets
  | {providers: [.discovery.each[] | select(.status == "ran") | .name as $name | body_object as $document
      | ([$key_sets[] | select(.name == $name)] | first) as $key_set
      | {name: $name, failure: curl_failure, code: .value.code, wanted: .item.issuer, issuer: $document.issuer,
         lacks: (["authorization_endpoint", "jwks_uri", "response_types_supported", "subject_types_supported",
           "id_token_signing_alg_values_supported"] - ($document // {} | keys)),
         algorithms: ($document.id_token_signing_alg_values_supported // []),
         keys_at: $document.jwks_uri, keys_asked_at: .item.keys,
         keys_failure: ($key_set | curl_failure), keys_code: $key_set.value.code,
         keys: ($key_set | body_object.keys | if type != "array" then null else map(
           {use, private: (has("d") or .kty == "oct"), bits: (if .kty == "RSA" then .n | bits else null end)}) end)}]}
items: |
  [.providers[] | [.keys[]? | select(.use != "enc")] as $signing | {name} +
    if .failure != null then .failure
    elif .issuer == null and .code >= 500 then crit("answers HTTP \(.code)")
    elif .issuer == null then unknown("found no discovery document (HTTP \(.code)): check its issuer")
    elif (.wanted | rtrimstr("/")) != (.issuer | rtrimstr("/")) then
      crit("calls itself \(.issuer): clients that know it as \(.wanted) refuse its tokens")
    elif .lacks != [] then warn("its discovery document lacks \(.lacks | join(", "))")
    elif .algorithms | holds("RS256") | not then warn("does not offer RS256, which every provider must")
    elif .keys_asked_at == null then unknown("its keys are not checked: add `keys` to the param oidc")
    elif .keys_failure != null then .keys_failure | .text = "keys: \(.text)"
    elif .keys == null and .keys_code >= 500 then crit("its keys answer HTTP \(.keys_code)")
    elif .keys == null then
      unknown("found no keys at that address (HTTP \(.keys_code)): check `keys` in the param oidc")
    elif $signing == [] then crit("publishes no signing key")
    elif any(.keys[]; .private) then crit("publishes a private or shared key")
    elif .keys_at != .keys_asked_at then warn("its keys have moved: set `keys` in the param oidc to \(.keys_at)")
    elif any($signing[]; .bits != null and .bits < 2048) then warn("a key is shorter than 2048 bits")
    elif .issuer | test("^(https://|http://(127[.]|localhost|\\[::1\\]))") | not then
      warn("its issuer does not use https")
    else ok("\($signing | length | count_text("key"; "keys")), issuer \(.issuer)") end]
ok: '"\(.providers | length | count_text("provider"; "providers")) with valid documents and keys"'
metrics:
  - {name: keys, unit: count, value: '.providers | by_name(.keys | length)'}
