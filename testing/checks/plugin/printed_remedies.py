"""Does to a workload what a remedy of kubectl fusebox check -f says. It knows the words, and not the set-ups."""

import re

import yaml

KEY = r"[\w.-]+/[\w-]+"
# What the reader would look up in the image.
ENTRY_POINT = ["python", "-m", "serve"]


def at(workload, path):
    """The value at a path such as spec.tasks[0].template. Missing mappings are created."""
    value = workload
    for key, index in re.findall(r"(\w+)|\[(\d+)\]", path):
        value = value[int(index)] if index else value.setdefault(key, {})
    return value


def named(containers, name):
    (container,) = (each for each in containers if each["name"] == name)
    return container


def apply_remedy(workload, finding):
    message, remedy = finding["message"], finding["remedy"]
    template = at(workload, finding.get("template", ""))
    if move := re.fullmatch(r"Move (?:it|them) to (.+)\.", remedy):
        keys, source = re.match(r"Fusebox ignores (.+) in (\S+)\.", message).groups()
        entries = {key: at(workload, source).pop(key) for key in keys.split(" and ")}
        for target in move[1].split(" and "):
            at(workload, target).update(entries)
    elif rename := re.fullmatch(rf"Rename it to ({KEY})\.", remedy):
        key, source = re.match(r"Fusebox ignores (\S+) in (\S+),", message).groups()
        at(workload, source)[rename[1]] = at(workload, source).pop(key)
    elif add := re.match(r"(Label|Annotate) the pod template (.+?)\.( |$)", remedy):
        mapping = at(template, "metadata.labels" if add[1] == "Label" else "metadata.annotations")
        mapping.update(re.findall(rf"({KEY}): (\S+)", add[2]))
        if (rest := remedy[add.end() :]).startswith("Set "):
            apply_remedy(workload, finding | {"remedy": rest})
    elif label := re.fullmatch(rf"Set ({KEY}) to (\w+)\.", remedy):
        at(template, "metadata.labels")[label[1]] = label[2]
    elif field := re.match(r"Set (spec\S*)\.(\w+) to (.+?)\.( |$)", remedy):
        at(workload, field[1])[field[2]] = yaml.safe_load(field[3])
    else:
        change_pod(template["spec"], message, remedy)


def change_pod(spec, message, remedy):
    if field := re.fullmatch(r"Set (\w+) to (\w+)\.", remedy):
        spec[field[1]] = field[2]
    elif probe := re.match(r"Give the (\w+Probe) of container ([\w-]+) a (\w+) of (\d+)\.", remedy):
        named(spec["containers"], probe[2])[probe[1]][probe[3]] = int(probe[4])
    elif init := re.match(r"Remove the init container ([\w-]+)\.", remedy):
        spec["initContainers"].remove(named(spec["initContainers"], init[1]))
    elif line := re.fullmatch(r'Make "(.+)" the first line of the script\.', remedy):
        arguments = named(spec["containers"], re.search(r"container ([\w-]+)", message)[1])["args"]
        arguments[0] = f"{line[1]}\n{arguments[0]}"
    elif remedy == "Copy the entry point of its image there.":
        named(spec["containers"], re.search(r"container ([\w-]+) has no command", message)[1])["command"] = ENTRY_POINT
    else:
        raise AssertionError(f"no reader could follow: {remedy}")
