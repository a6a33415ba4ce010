"""Lets the nodes talk where the host's firewall would not.

With Docker on the host, frames between two ports of any bridge
run through the chain FORWARD, whose policy is then DROP. Hosts without that are not touched."""

import json

from .command import run, succeeds
from .layout import BRIDGE

_RULE = ("FORWARD", "-i", BRIDGE, "-o", BRIDGE, "-j", "ACCEPT", "-m", "comment", "--comment", "fusebox")


def open_bridge() -> None:
    if _drops_by_default() and not succeeds("iptables", "-w", "-C", *_RULE):
        run("iptables", "-w", "-I", *_RULE)


def close_bridge() -> None:
    while _drops_by_default() and succeeds("iptables", "-w", "-D", *_RULE):
        pass


def _drops_by_default() -> bool:
    """Asks nft, not iptables: asking iptables would leave its empty tables behind."""
    for entry in json.loads(run("nft", "-json", "list", "chains"))["nftables"]:
        chain = entry.get("chain", {})
        if (chain.get("family"), chain.get("table"), chain.get("name")) == ("ip", "filter", "FORWARD"):
            return bool(chain.get("policy") == "drop")
    return False
