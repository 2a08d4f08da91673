"""Find the calls of steps that neither their own files nor opsdeck-step(5) explain, and functions that hide others."""
import pathlib
import re
import sys

import yaml

DEFINITION = re.compile(r"^(\w+)\(\)", re.M)
BEFORE_COMMAND = r"(?:^|[;&|(!{]|\b(?:if|then|elif|else|do|while|until) |^\s*\S+\) )"
COMMAND = re.compile(BEFORE_COMMAND + r"\s*([a-z]\w*)(?=[\s;)]|$)", re.M)


def code_of(paths):
    return re.sub(r"(?m)^\s*#.*", "", "".join(path.read_text() for path in paths))


host = pathlib.Path("src/host")
shared = [host / name for name in ("drop_root.sh", "is_trusted.sh", "no_links.sh")]
of_runner = set(DEFINITION.findall(code_of([*host.glob("runner/*.sh"), *shared])))
manual = pathlib.Path("man/opsdeck-step.5.scd").read_text().partition("A phase can use these")[2]
documented = set(re.findall(r'(?:^|, |")([a-z_]+)', manual, re.M))
faults = []
for path in sorted(pathlib.Path("steps").glob("*.yml")):
    if not path.with_suffix(".sh").exists():
        continue
    included = yaml.safe_load(path.read_text()).get("include", [])
    names = [path.stem] + ([included] if isinstance(included, str) else included)
    code = code_of(path.with_name(f"{name}.sh") for name in names)
    defined = DEFINITION.findall(code)
    for name in sorted({name for name in defined if name in of_runner or defined.count(name) > 1}):
        faults.append(f"{path.with_suffix('.sh')}: the function {name} hides another one")
    called = set(COMMAND.findall(code)) - set(defined)
    # "start" is also an action of systemctl, in the patterns of a case.
    for name in sorted(called & of_runner - documented - {"start"}):
        faults.append(f"{path.with_suffix('.sh')}: opsdeck-step(5) does not have the runner's function {name}")
sys.exit("\n".join(faults) or None)
