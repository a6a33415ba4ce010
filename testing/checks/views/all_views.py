"""Records moments of the simulated cluster, and shows their FailureGroups in the plugin and the page."""

import json
import os
import subprocess
from pathlib import Path
from typing import Any

from driver.host import ROOT, tool
from fake_api_server import FakeApiServer
from fake_jobs import add_operator
from fake_stream import FakeStream
from playwright.sync_api import Page

Json = dict[str, Any]

# Draws a message with the page's own modules, which is much quicker than loading the page for each.
DRAW = """async ([message, key]) => {
  const { noFacts, withMessage } = await import("./model/facts.js");
  const { render } = await import("./view/dom.js");
  const { pageView } = await import("./view/page.js");
  const address = { key, incident: message.source.incident ?? "" };
  const root = document.createElement("div");
  document.body.replaceChildren(root);
  render(root, pageView(withMessage(noFacts(), message), address, { filter: "" }).content);
}"""


def record(folder: Path, seeds: int) -> dict[str, Json]:
    """Returns by name the moments of the written stories, and of that many seeds. Moment.java describes one."""
    tool("tools/test/build", "lab/world")
    target, file = ROOT / "lab/world/target", folder / "moments.json"
    java = Path(os.environ["JAVA_HOME"], "bin/java") if "JAVA_HOME" in os.environ else "java"
    classes = f"{target}/test-classes:{(target / 'test-classpath').read_text().strip()}"
    options = ["-ea", "-XX:+UseSerialGC", f"-Dfusebox.root={ROOT}", "-cp", classes]
    subprocess.run([java, *options, "dev.fusebox.world.moments.MomentsCommand", file, str(seeds)], check=True)
    return {moment["name"]: moment for moment in json.loads(file.read_text())}


class Views:
    """Each moment's group is called "group", in a namespace with the moment's name."""

    def __init__(self, moments: list[Json], plugin: Path, api: FakeApiServer, stream: FakeStream, page: Page) -> None:
        self._plugin, self._api, self._page = plugin, api, page
        add_operator(api)
        for moment in moments:
            group = moment["group"]
            api.add("failuregroups", key_of(moment), spec=group["spec"], status=group["status"])
        page.goto(stream.url)

    def plugin(self, *words: str) -> str:
        command = [str(self._plugin), *words]
        return subprocess.run(command, env=self._api.environment(), capture_output=True, text=True, check=True).stdout

    def overview(self, *moments: Json) -> Page:
        """Shows the groups at the time of the first moment."""
        return self._draw(moments, {"kind": "cluster"}, "")

    def group(self, moment: Json) -> Page:
        return self._draw((moment,), {"kind": "cluster"}, key_of(moment))

    def report(self, moment: Json, incident: int = 0) -> Page:
        """Shows the report of an incident, counted from the newest."""
        ids = [each["id"] for each in moment["group"]["status"].get("incidents", [])] or [""]
        source = {"kind": "report", "group": key_of(moment), "incident": ids[incident]}
        return self._draw((moment,), source, key_of(moment))

    def _draw(self, moments: tuple[Json, ...], source: Json, key: str) -> Page:
        groups = {key_of(moment): moment["group"] for moment in moments}
        pods = {key_of(moment): _pods_of(moment) for moment in moments}
        self._page.evaluate(DRAW, [{"now": moments[0]["now"], "source": source, "groups": groups, "pods": pods}, key])
        return self._page


def key_of(moment: Json) -> str:
    return f"{moment['name']}/group"


def _pods_of(moment: Json) -> list[Json]:
    wanted = moment["group"]["spec"]["selector"]["matchLabels"].items()
    return [
        {
            "name": pod["metadata"]["name"],
            "node": pod["spec"].get("nodeName"),
            "phase": pod.get("status", {}).get("phase"),
            "terminating": "deletionTimestamp" in pod["metadata"],
        }
        for pod in moment["pods"]
        if wanted <= pod["metadata"].get("labels", {}).items()
    ]
