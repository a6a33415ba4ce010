"""Drives the embedded cluster and agents on loopback, for tests and measurements. README.md shows how."""

from .agents import LocalAgents
from .cluster import Cluster
from .host import ROOT
from .job import Job
from .manifests import Json
from .waiting import until, wait

__all__ = ["ROOT", "Cluster", "Job", "Json", "LocalAgents", "until", "wait"]
