"""Prints how the one job of a namespace has fared, from the JSON of each command of the kubectl plugin."""

import json
import subprocess
import sys


def ask(*words):
    return json.loads(subprocess.check_output(["kubectl", "fusebox", *words, "-n", sys.argv[1], "-o", "json"]))


assert ask("version")["version"]
assert all(each["result"] == "ok" and each["subject"] for each in ask("check")["checks"])
(group,) = ask("status")["groups"]
print("{fuse} in epoch {epoch}, {healthy} of {members} healthy, {mode}, problems: {problems}".format(**group))
why, cost = ask("why", group["name"]), ask("cost")
assert all(each["at"] and each["reason"] and each["message"] for each in why["events"])
assert cost["groups"][0]["seconds"] == cost["total"]["seconds"] <= cost["total"]["memberSeconds"]
print(cost["total"]["interruptions"], "interruptions")
for incident in why["status"]["incidents"]:
    assert incident["timeline"]
    print(f"epoch {incident['epoch']}: {incident['how']} with exit code {incident['firstError']['exitCode']}")
print(sum(bool(each["pod"] and each["sees"]) for each in ask("matrix", group["name"])["agents"]), "agents answer")
