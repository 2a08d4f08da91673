"""Compare the facts that the steps print with those that are declared; for facts.sh."""
import pathlib
import re
import sys

import yaml

STEPS = pathlib.Path("steps")
CALL = re.compile(r"^[^#\n]*?\b(fact|facts|list_fact|show_losses|show_rollback|show_lost \S+) ([a-z][a-z-]*)(.*)", re.M)


def texts(levels):
    return {code: text for level in levels.values() for code, text in level.items()}


def given_fields(function, rest, script):
    if function in ("facts", "list_fact"):
        return {rest.split()[0]}
    if function.startswith("show_los"):
        return {"container", "list"}
    if '"$@"' in rest:
        rest = " ".join(re.findall(r"set --( [a-z]+=.*)", script))
    return set(re.findall(r" ([a-z]+)=", rest))


shared = texts(yaml.safe_load((STEPS / "shared-facts.yml").read_text()))
faults, printed = [], set()
for path in sorted(STEPS.glob("*.yml")):
    if not path.with_suffix(".sh").exists():
        continue
    step_type = yaml.safe_load(path.read_text())
    own, included = texts(step_type.get("facts", {})), step_type.get("include", [])
    names = [path.stem] + ([included] if isinstance(included, str) else included)
    files = [STEPS / f"{name}.sh" for name in names] + [pathlib.Path("src/host/runner/step_functions.sh")]
    script = "".join(file.read_text() for file in files)
    calls = CALL.findall(script)
    for function, code, rest in calls:
        text = own.get(code, shared.get(code))
        if text is None:
            faults.append(f"{path}: the fact {code} is not declared")
        elif missing := set(re.findall(r"{(.*?)}", text)) - given_fields(function, rest, script):
            faults.append(f"{path}: the script does not give the fact {code} its field {min(missing)}")
    codes = {code for _, code, _ in calls}
    faults += [f"{path}: nothing prints the fact {code}" for code in own if code not in codes]
    printed |= codes
faults += [f"steps/shared-facts.yml: nothing prints the fact {code}" for code in shared if code not in printed]
sys.exit("\n".join(faults) or None)
