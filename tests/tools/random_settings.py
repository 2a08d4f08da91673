#!/usr/bin/python3
"""random_settings.py SEED COUNT: write N.yml and N.toml in random styles, and N.flat with their settings."""
import json
import random
import sys

VALUES = ["Host(`a.example`) && PathPrefix(`/b`)", "http://app:8080/", ":443", "true", "a, b", "x # y", "[::]:80",
          'say "hi"']


def tree(depth):
    keys = random.sample(["http", "Routers", "a-b", "url", "entryPoints", "x1"], random.randint(1, 3))
    return {key: value(depth) for key in keys}


def value(depth):
    kind = random.randrange(4 if depth else 2)
    if kind == 0:
        return random.choice(VALUES)
    return random.sample(VALUES, 2) if kind == 1 else tree(depth - 1)


def flat(node, path=""):
    if isinstance(node, dict):
        return [line for key in node for line in flat(node[key], f"{path}.{key.lower()}")]
    return [f"{path[1:]}={node if isinstance(node, str) else ','.join(node)}"]


def scalar(text, signs):
    plain = [] if any(sign in text for sign in signs) or text[0] in ":[" else [text]
    return random.choice([json.dumps(text), f"'{text}'", *plain])


def flow(node, sign=":"):
    if isinstance(node, dict):
        return "{" + ", ".join(f"{key}{sign} {flow(node[key], sign)}" for key in node) + "}"
    if isinstance(node, list):
        return "[" + ", ".join(flow(item, sign) for item in node) + "]"
    return scalar(node, "#," if sign == ":" else node)


def yaml(node, indent=""):
    text = ""
    for key, item in node.items():
        remark = random.choice(["", "", "  # a: b", "\n", "\r"])
        deeper = indent + " " * random.randint(1, 4)
        if random.randrange(4) == 0:
            text += f"{indent}{key}: {flow(item)}{remark}\n"
        elif isinstance(item, str):
            text += f"{indent}{key}: {scalar(item, '#')}{remark}\n"
        elif isinstance(item, list):
            lead = random.choice([indent, deeper])
            text += f"{indent}{key}:{remark}\n" + "".join(f"{lead}- {scalar(each, '#')}\n" for each in item)
        else:
            text += f"{indent}{key}:{remark}\n{yaml(item, deeper)}"
    return text


def toml(node, path=""):
    tables = [key for key in node if isinstance(node[key], dict) and random.randrange(3)]
    text = "".join(f"  {key} = {flow(node[key], ' =')} # a = b\n" for key in node if key not in tables)
    return text + "".join(f"[{path}{key}]\n{toml(node[key], path + key + '.')}" for key in tables)


random.seed(sys.argv[1])
for number in range(int(sys.argv[2])):
    settings = tree(3)
    expected = "\n".join(sorted(flat(settings))) + "\n"
    for suffix, content in (("yml", yaml(settings)), ("toml", toml(settings)), ("flat", expected)):
        with open(f"{number}.{suffix}", "w", newline="") as file:
            file.write(content)
