"""The manifest of the measured job: a PyTorch sample, adapted to the embedded cluster."""

import argparse
import pathlib
import re

import cluster

RANKS = 4
# Lines that train.py gets, each after the line that is its key. The sample itself logs only every 100th step.
MARKS = {
    'dist.init_process_group("gloo")': 'first = True; print("ranks connected", flush=True)',
    "step += 1": 'first = first and print("first step", flush=True)',
}
WITHOUT = (
    "command: [sh, -c, 'RANK=$JOB_COMPLETION_INDEX WORLD_SIZE=4 MASTER_ADDR=train-0.train MASTER_PORT=29500"
    " exec python3 /train/train.py']"
)
SERVICE = """---
apiVersion: v1
kind: Service
metadata: {name: train, namespace: fusebox-pytorch}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: train}}
"""


def manifest(sample: str, options: argparse.Namespace) -> str:
    """The sample, with a PyTorch on this machine where an image of it is needed."""
    folders = cluster.FOLDERS | cluster.python_folders(pathlib.Path(options.python))
    lines, without = [], options.without
    text = (options.samples / sample).read_text()
    if not options.compare:
        # With the sample's patient settings, a run with a frozen pod or a lost node would take minutes.
        text = re.sub(r"\n  detection:(\n    .*)+", "", text)
    for line in text.splitlines():
        indent = line[: len(line) - len(line.lstrip())]
        if "pod-security" in line:
            line = line.replace("restricted", "privileged")
        elif " image: " in line:
            line = f"{indent}image: {cluster.IMAGE}\n{indent}imagePullPolicy: Never"
        elif line.strip() == "volumeMounts:":
            line += "".join(
                f"\n{indent}- {{name: {name}, mountPath: {path}, readOnly: true}}" for name, path in folders.items()
            )
        elif line.strip() == "volumes:":
            line += "".join(
                f"\n{indent}- {{name: {name}, hostPath: {{path: {path}}}}}" for name, path in folders.items()
            )
        elif "command:" in line:
            line = (
                indent + WITHOUT
                if without
                else line.replace("--, python,", "--warm, --, python3," if options.warm else "--, python3,")
            )
        elif line.strip() == "import torch" and options.transformers:
            line += f"\n{indent}from transformers import AutoModel"
            line += f"\n{indent}AutoModel.from_pretrained({options.transformers!r})"
        elif line.strip() in MARKS:
            line += f"\n{indent}{MARKS[line.strip()]}"
        elif line.strip() == "env:":
            # The stand-in image has no /tmp.
            variables = {"PATH": f"{options.python}:/usr/bin:/bin", "TMPDIR": "/dev/shm"}
            # PyTorch looks up the user's name. The samples of earlier releases set none.
            variables["LOGNAME"] = "train"
            line += "".join(f"\n{indent}- {{name: {name}, value: '{value}'}}" for name, value in variables.items())
        elif without and "fusebox.dev/inject" in line:
            line = ""
        elif without and line.strip() == "restartPolicy: OnFailure":
            line += f"\n{indent}subdomain: train"
        elif line.strip().startswith("minMembers:") and options.compare:
            # Otherwise the first step may be that of an epoch without the killed pod.
            line = f"{indent}minMembers: {RANKS}"
        elif line.strip() == "mode: Enforce":
            line += f"\n{indent}maxActions: 1000\n{indent}minIntervalSeconds: 0"
        lines.append(line)
    documents = "\n".join(lines).split("\n---\n")
    if without:
        documents = [document for document in documents if "kind: FailureGroup" not in document]
    return "\n---\n".join(documents) + ("\n" + SERVICE if without else "")
