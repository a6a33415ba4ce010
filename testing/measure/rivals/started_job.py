"""What the measurement needs of a job, under whichever tool it runs."""

from typing import Protocol

from driver.host_pods import ONE_THREAD

VARIABLES = ONE_THREAD | {"GLOO_SOCKET_IFNAME": "eth0", "PYTHONDONTWRITEBYTECODE": "1"}


class Job(Protocol):
    def start(self) -> None: ...

    def is_prepared(self) -> bool:
        """Whether the tool has ended its own start, so that a fault meets it as in a job that has run for hours."""

    def mark(self) -> None:
        """Makes `blamed` ignore what the tool has said so far."""

    def break_host(self, fault: str, host: str) -> float:
        """Cuts or freezes the host, and returns when that took effect."""

    def blamed(self, fault: str) -> set[str]:
        """The hosts that the tool's logs or status give as the cause."""

    def close(self) -> None: ...
