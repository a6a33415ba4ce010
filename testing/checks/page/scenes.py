"""Invented messages of the stream, for the page's layout. testing/checks/views has statuses of the real operator."""

from datetime import UTC, datetime, timedelta
from typing import Any

Json = dict[str, Any]

KEY = "ml/trainer"
VICTIM = "trainer-3"
MARKUP = "</script><img src=x onerror=alert(1)><!-- \"'&amp;"
HOSTILE = MARKUP + "\x1b[31m\u202e" + "W" * 2048
UNTIL_BURN = {"LastHeard": 0, "Suspected": 2055, "FirstNotified": 2310, "LastNotified": 2318, "Recorded": 2320}
AFTER_BURN = {
    "CommandsEnded": 2750,
    "NextEpoch": 4100,
    "Intact": 4480,
    "Whole": 4480,
    "CommandsStarted": 4610,
    "FirstStep": 7020,
}
ERROR = ['  File "train.py", line 88, in step', "    loss.backward()", "RuntimeError: CUDA out of memory"]
WORDS = {
    "Killed": "was killed",
    "Frozen": "froze",
    "Crashed": "crashed",
    "Silent": "was silent",
    "CutOff": "was cut off",
}
LINKS = {"Killed": "Refused", "Frozen": "Unresponsive", "Silent": "Silent", "CutOff": "Silent"}


def ago(seconds: float) -> str:
    return (datetime(2026, 3, 2, 12, tzinfo=UTC) - timedelta(seconds=seconds)).isoformat()


def status_of(message: Json) -> Json:
    status: Json = message["groups"][KEY]["status"]
    return status


def condition(kind: str, value: str, reason: str, text: str) -> Json:
    return {"type": kind, "status": value, "reason": reason, "message": text, "lastTransitionTime": ago(12)}


def problem(severity: str, reason: str, text: str, **fields: str) -> Json:
    return {"severity": severity, "reason": reason, "message": text, **fields}


def incident(epoch: int, how: str, pod: Json, age: int, points: dict[str, int]) -> Json:
    timeline = [{"event": event, "milliseconds": offset} for event, offset in points.items()]
    cause = f"Unreachable {pod['name']} (4 of 5 votes)"
    story = {"message": f"{pod['name']} {WORDS[how]}. 5 other members were notified.", "notifiedMembers": 5}
    return (
        dict(id=f"{epoch}-1", epoch=epoch, at=ago(age), cause=cause, how=how, members=[pod], timeline=timeline) | story
    )


def calm(size: int = 6, per_node: int = 2) -> Json:
    pods = [{"name": f"trainer-{i}", "node": f"gpu-{i // per_node + 1}", "phase": "Running"} for i in range(size)]
    views = []
    for i in range(0, size, size // 64 + 1):
        subjects = [
            {"name": f"trainer-{j % size}", "state": "Healthy", "phi": j % size % 7 / 10, "link": "Direct"}
            for j in range(i + 1, i + min(size, 6))
        ]
        views.append({"self": pods[i], "groups": [{"group": KEY, "epoch": 2, "threshold": 8, "subjects": subjects}]})
    status = {
        "epoch": 2,
        "fuse": "Intact",
        "step": 41230,
        "members": {"selected": size, "healthy": size},
        "runTime": {"since": ago(1500)},
        "conditions": [condition("Stalled", "False", "NotStalled", "No manual action is needed.")],
    }
    return {
        "now": ago(0),
        "reset": True,
        "source": {"kind": "cluster", "context": "prod", "report": True},
        "groups": {KEY: {"status": status}},
        "pods": {KEY: pods},
        "views": {KEY: views},
    }


def recovered(how: str = "Frozen", size: int = 6, per_node: int = 2) -> Json:
    message = calm(size, per_node)
    pods = message["pods"][KEY]
    newest = incident(2, how, pods[3], 20, UNTIL_BURN | AFTER_BURN)
    older = incident(1, "Crashed", pods[0], 900, UNTIL_BURN | AFTER_BURN)
    older.update(lastStep=930, resumedStep=901, firstError={"pod": "trainer-0", "exitCode": 1, "errorLines": ERROR})
    status_of(message).update(epoch=3, incidents=[newest, older], timeLost={"interruptions": 2, "seconds": 14})
    return message


def failed(how: str = "Killed", size: int = 6, per_node: int = 2) -> Json:
    message = recovered(how, size, per_node)
    status = status_of(message)
    status["incidents"][0] = incident(2, how, message["pods"][KEY][3], 3, UNTIL_BURN)
    status.update(epoch=2, fuse="Burnt", timeLost={"interruptions": 1, "seconds": 7, "ongoing": {"since": ago(5)}})
    status["members"]["healthy"] -= 1
    status["problems"] = [problem("Error", "Burnt", "It waits.", condition="Ready", headline=f"{VICTIM} {WORDS[how]}.")]
    for view in message["views"][KEY]:
        for subject in view["groups"][0]["subjects"]:
            if subject["name"] == VICTIM:
                subject.update(state="Failed", phi=300, link=LINKS[how])
    return message


def hanging(size: int = 6, per_node: int = 2) -> Json:
    message = calm(size, per_node)
    text = f"No progress for 12 s. {size - 1} members wait for {VICTIM}."
    process = {"member": VICTIM, "rank": 26, "pid": 71, "location": "data.py:41"}
    status_of(message)["hang"] = {"pods": [VICTIM], "processes": [process], "errorLines": ["loading shard 17"]}
    status_of(message)["conditions"].append(condition("ApplicationProgressing", "False", "MemberHangs", text))
    fields = {"condition": "ApplicationProgressing", "headline": f"{VICTIM} hangs, and the others wait for it."}
    status_of(message)["problems"] = [problem("Error", "MemberHangs", text, **fields)]
    return message


def deadlocked() -> Json:
    message = recovered()
    status = status_of(message)
    status["hang"] = {"pods": [], "since": ago(12)}
    status["timeLost"]["hangs"] = {"count": 1, "seconds": 300, "recent": [{"since": ago(600), "seconds": 300}]}
    text = "No progress for 12 s. All 6 ranks wait."
    status["conditions"].append(condition("ApplicationProgressing", "Unknown", "NoMemberNamed", text))
    status["problems"] = [problem("Error", "NoMemberNamed", text, condition="ApplicationProgressing")]
    return message


def broken_link() -> Json:
    message = calm()
    text = "Some links are broken: trainer-0 cannot reach trainer-5. Check the network between these pods."
    status_of(message)["conditions"].append(condition("LinksHealthy", "False", "LinksDegraded", text))
    status_of(message)["problems"] = [problem("Warning", "LinksDegraded", text, condition="LinksHealthy")]
    return message


def slower() -> Json:
    message = calm()
    status = status_of(message)
    link = "Its PCIe link is 8 lanes wide, and that of 5 other pods 16."
    suspects = [
        {"pod": VICTIM, "node": "gpu-2", "reason": "DegradedLink", "message": link, "slowsJob": True},
        {"pod": "trainer-4", "node": "gpu-3", "reason": "NewNode", "message": "Its node joined when the pace fell."},
    ]
    slowdown = {"since": ago(3600), "microseconds": 1_500_000, "lostSeconds": 720}
    pace = {"unit": "Step", "usualMicroseconds": 1_200_000, "slowdown": slowdown, "lostSeconds": 1800}
    status.update(pace=pace | {"suspects": suspects}, runTime={"since": ago(36_000)})
    text = f"The job is 25 % slower than usual, probably because of {VICTIM}."
    status["problems"] = [problem("Warning", "MemberStraggles", text, condition="ApplicationProgressing")]
    return message


def wrongly_wrapped() -> Json:
    message = calm()
    text = "Container trainer holds the devices, but its command is not wrapped. Its crash restarts nothing."
    remedy = "Annotate the pod template kubectl.kubernetes.io/default-container: trainer."
    status_of(message)["problems"] = [
        problem("Error", "DeviceContainerNotWrapped", text, remedy=remedy),
        problem("Warning", "LivenessProbe", "A liveness probe can end a command that waits.", remedy="Remove it."),
    ]
    return message


def view_role(message: Json) -> Json:
    return message | {"views": {}, "notices": [{"code": "ViewsForbidden"}]}


def causes_only() -> Json:
    """Incidents as the first releases stored them."""
    message = recovered()
    del status_of(message)["runTime"]
    for record in status_of(message)["incidents"]:
        del record["how"], record["members"], record["timeline"], record["message"]
    return message


def demo(message: Json, busy: str = "") -> Json:
    actions = ["kill", "freeze", "cut", "hang", "heal"]
    return message | {"source": {"kind": "demo", "group": KEY, "actions": actions, "busy": busy}}


def node_records(size: int = 5) -> Json:
    def node(name: str, state: str, *entries: tuple[int, str], **fields: Any) -> Json:
        record = [{"at": ago(seconds), "what": what, "group": KEY} for seconds, what in entries]
        verb, key = ("annotate", "record") if state == "Open" else ("taint", "unreachable")
        clear = f"kubectl {verb} node {name} fusebox.dev/{key}-"
        return {"name": name, "state": state, "record": record, "clear": clear} | fields

    nodes = [
        node("gpu-7", "Closed", (720, "Left"), (725, "Crash"), (4000, "Crash")),
        node("gpu-4", "Avoided", (90_000, "Left"), (90_005, "RefusedPod"), cordoned=True),
        node("gpu-9", "Open", damaged="fusebox.dev/record"),
        *(node(f"gpu-{10 + i}", "Open", (7200 + i, "Hang")) for i in range(size - 3)),
    ]
    return {"nodes": {each["name"]: each for each in nodes}}


def overview(size: int = 9) -> Json:
    groups = {f"batch/job-{i}": calm()["groups"][KEY] for i in range(size - 5)}
    groups["batch/done"] = {"status": {"members": {"selected": 0}}}
    troubled = {"ml/ranker": recovered(), "ml/speech": broken_link(), "ml/vision": hanging(), KEY: failed()}
    return failed() | {"groups": groups | {key: message["groups"][KEY] for key, message in troubled.items()}}


def empty(*codes: str) -> Json:
    return calm() | {"groups": {}, "notices": [{"code": code} for code in codes]}


def hostile() -> Json:
    message = recovered()
    message["pods"][KEY][3].update(name=HOSTILE, node=HOSTILE)
    status = status_of(message)
    status["incidents"][0].update(cause=HOSTILE, message=HOSTILE, firstError={"pod": HOSTILE, "errorLines": [HOSTILE]})
    status["incidents"][0]["timeline"][1]["event"] = HOSTILE
    status["hang"] = {"pods": [HOSTILE], "processes": [{"member": HOSTILE, "location": HOSTILE}], "output": HOSTILE}
    status["pace"] = {"suspects": [dict.fromkeys(("pod", "node", "reason", "message"), HOSTILE)]}
    status["conditions"] = [condition("Stalled", "True", HOSTILE, HOSTILE)]
    status["problems"] = [problem(HOSTILE, HOSTILE, HOSTILE, headline=HOSTILE, remedy=HOSTILE)]
    message["groups"][KEY]["spec"] = {"remediation": {"pauseRequests": [HOSTILE]}}
    message["groups"][f"ml/{HOSTILE}"] = message["groups"][KEY]
    message["source"]["context"] = HOSTILE
    message |= node_records()
    message["nodes"]["gpu-7"]["record"][0].update(what=HOSTILE, group=HOSTILE)
    return message | {"notices": [{"code": "constructor", "detail": HOSTILE}]}


# Each view's message, and its address.
VIEWS = {
    "overview": (overview() | node_records(), ""),
    "calm": (calm(), KEY),
    "cut-off": (failed("Silent"), KEY),
    "recovered": (demo(recovered()), KEY),
    "hang": (hanging(), KEY),
    "deadlock": (deadlocked(), KEY),
    "broken-link": (view_role(broken_link()), KEY),
    "slower": (slower(), KEY),
    "problems": (wrongly_wrapped(), KEY),
    "heat-map": (failed("Frozen", 128, 8), KEY),
    "report": (recovered() | {"views": {}, "source": {"kind": "report", "group": KEY, "incident": "1-1"}}, ""),
    "causes-only": (causes_only(), KEY),
    "outage": (calm() | {"notices": [{"code": "ClusterUnreachable", "detail": "connection refused"}]}, KEY),
    "empty": (empty(), ""),
    "hostile-group": (hostile(), KEY),
    "hostile-overview": (hostile(), ""),
}
