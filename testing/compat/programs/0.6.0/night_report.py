"""Prints what protects a Job, from the JSON of the kubectl plugin."""

import json
import subprocess
import sys

NAMESPACE, JOB = sys.argv[1:]


def ask(*words):
    return json.loads(subprocess.check_output(["kubectl", "fusebox", *words, "-n", NAMESPACE, "-o", "json"]))


check = ask("check", f"job/{JOB}")
assert all(each["reason"] and each["severity"] and each["message"] for each in check["problems"])
(forecast,) = check["forecasts"]
print("profile", forecast["profile"], "wraps", *forecast["wrappedContainers"])
for each in forecast["faults"]:
    print(each["fault"], each["outcome"])
