# Helpers for kubectl and its variants, any one of which a host may have.

# The first command of a list that succeeded, else the first that ran, else null.
def first_run: [.[] | select(.status == "ran")] | ([.[] | select(.exit == 0)] + .) | first;
def last_error: .stderr // "" | split("\n") | map(select(. != "")) | last // "exit status 1" | ltrimstr("error: ") | .[:240];
# The result of `kubectl get -o json` as {items, error}; one of the two is null.
def kubectl_list: first_run
  | if .exit == 0 and .value != [] then {items: .value.items, error: null}
    else {items: null, error: (if .exit == 1 then last_error else "kubectl printed nothing" end)} end;
# The condition of this type from a Kubernetes object's conditions, or null.
def condition($type): [.[]? | select(.type == $type)] | first;
