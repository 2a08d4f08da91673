# Answers of web services (read: http).

def body_object: .value.body | if type == "object" then . else null end;
# Null if the body passes `valid`, else {state, text}. The texts name the params
# NAME_curl_config and NAME_url.
def http_problem($name; valid):
  .value as $v | ($v.code // 0) as $code | ($v.error // "") as $error
  | if .status != "ran" then null
    elif $code == 401 or $code == 403 then
      unknown("access denied (HTTP \($code)): check the credentials in the curl config file (param \($name)_curl_config)")
    elif $code >= 500 then crit("the server answers HTTP \($code)")
    elif $code >= 300 then unknown("unexpected answer (HTTP \($code)): check the param \($name)_url")
    elif $error | contains("certificate") then
      unknown("its certificate is not trusted: add cacert to the curl config file (param \($name)_curl_config)")
    elif $error != "" then crit("no answer: \($error | ltrimstr("curl: ") | sub(" after [0-9]+ ms"; ""))")
    elif (try ($v.body | valid) catch false) then null
    else unknown("unexpected answer: check the param \($name)_url") end;
# Why curl got no answer, as {state, text}; null when it got one, whatever its HTTP status.
def curl_failure: .exit as $e
  | if $e == 0 or $e == 22 or .status != "ran" then null
    elif $e == 7 then crit("connection refused")
    elif $e == 28 then crit("request timed out")
    elif $e == 52 or $e == 56 then crit("the server closed the connection")
    elif $e == 6 then unknown("its host name cannot be resolved")
    elif $e == 60 then unknown("its certificate is not trusted: add cacert to the curl config file")
    else unknown(.value.error // "curl ended with \($e)" | .[:160]) end;

# The comparison of pages is C: see judge/compare/pages.h.
def compare_pages: ["compare_pages", .] | debug | input;
