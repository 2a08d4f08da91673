"""Compare the scripts of the steps with their YAML, and with opsdeck-step(5); for steps.sh."""
import pathlib
import re
import sys

import yaml

STEPS = pathlib.Path("steps")
HOST = pathlib.Path("src/host")
CALL = re.compile(r"\b(facts?|refuse|list_fact|show_losses|show_rollback|show_lost \S+) ([a-z][a-z-]*)(?=(.*))")
DEFINITION = re.compile(r"^(\w+)\(\)", re.M)
BEFORE_COMMAND = r"(?:^|[;&|(!{]|\b(?:if|then|elif|else|do|while|until) |^\s*\S+\) )"
COMMAND = re.compile(BEFORE_COMMAND + r"\s*([a-z]\w*)(?=[\s;)]|$)", re.M)
# A refusal in words, a line of a review, and English in what is printed or assigned.
SENTENCE = re.compile(r"""\brefuse ['"](?!\$\(|\$\w+"|\$\{[^}]*\}")|['"/](note|warn|estimate|rollback) |"""
                      r"""(\b(echo|printf?) |\w=|s/[^/]*/)['"]?([^'"|;(]* )?([a-z]{2,}[:,]? ){2}[a-z]{2,}\b|"""
                      r"""["/]the |(/|[^&]&) (is|has) """)
NO_SENTENCE = re.compile(r'^\s*local |\bread -r|"revert |echo result|>&2$|'
                         r'Description=|allowed=|old snapshot|\b(awk|docker|systemctl|grep) ')


def code_of(paths):
    return re.sub(r"(?m)^\s*#.*| # .*", "", "".join(path.read_text() for path in paths))


def texts(levels):
    return {code: text for level in levels.values() for code, text in level.items()}


def given_fields(function, rest, script):
    if function in ("facts", "list_fact"):
        return {rest.split()[0].rstrip(")")}
    if function.startswith("show_los"):
        return {"container", "list"}
    if '"$@"' in rest:
        rest = " ".join(re.findall(r"set --( [a-z]+=.*)", script))
    return set(re.findall(r" ([a-z]+)=", rest))


def check_calls(script, declared):
    for function, code, rest in CALL.findall(script):
        if code not in declared:
            yield f"the fact {code} is not declared"
            continue
        text = declared[code]
        for name in sorted(set(re.findall(r"{([a-z]+)(?::fact)?}", text)) - given_fields(function, rest, script)):
            yield f"the script does not give the fact {code} its field {name}"
        for name in re.findall(r' ([a-z]+)="\$(?:\(fact |\(how_to_read |distrust")', rest):
            if f"{{{name}}}" in text:
                yield f"the field {name} of {code} is a fact: write {{{name}:fact}}"


def check_functions(script, of_runner, documented):
    defined = DEFINITION.findall(script)
    for name in sorted({name for name in defined if name in of_runner or defined.count(name) > 1}):
        yield f"the function {name} hides another one"
    # "start" is also an action of systemctl, in the patterns of a case.
    for name in sorted((set(COMMAND.findall(script)) - set(defined)) & of_runner - documented - {"start"}):
        yield f"opsdeck-step(5) does not have the runner's function {name}"


def find_sentences():
    for path in sorted(STEPS.glob("*.sh")):
        for line in code_of([path]).splitlines():
            if SENTENCE.search(line) and ("refuse " in line or not NO_SENTENCE.search(line)):
                yield f"{path}: print a fact, and word it in the YAML; see FACTS in opsdeck-step(5): {line.strip()}"


def find_faults():
    embedded = [HOST / f"{name}.sh" for name in ("drop_root", "is_trusted", "no_links")]
    runner = code_of([*HOST.glob("runner/*.sh"), *embedded])
    manual = pathlib.Path("man/opsdeck-step.5.scd").read_text().partition("A phase can use these")[2]
    documented = set(re.findall(r'(?:^|, |")([a-z_]+)', manual, re.M))
    shared = texts(yaml.safe_load((STEPS / "shared-facts.yml").read_text()))
    printed = {code for _, code, _ in CALL.findall(runner)}
    yield from find_sentences()
    yield from (f"src/host/runner: {fault}" for fault in check_calls(runner, shared))
    for path in sorted(path for path in STEPS.glob("*.yml") if path.with_suffix(".sh").exists()):
        step_type = yaml.safe_load(path.read_text())
        own, included = texts(step_type.get("facts", {})), step_type.get("include", [])
        names = [path.stem] + ([included] if isinstance(included, str) else included)
        script = code_of(STEPS / f"{name}.sh" for name in names)
        codes = {code for _, code, _ in CALL.findall(script)}
        printed |= codes
        yield from (f"{path}: {fault}" for fault in [
            *check_calls(script, shared | own),
            *check_functions(script, set(DEFINITION.findall(runner)), documented),
            *(f"nothing prints the fact {code}" for code in own if code not in codes)])
    yield from (f"steps/shared-facts.yml: nothing prints the fact {code}" for code in shared if code not in printed)


sys.exit("\n".join(find_faults()) or None)
