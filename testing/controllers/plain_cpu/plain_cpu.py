"""The entry point by which vLLM finds the platform. It must not import vLLM."""


def platform() -> str:
    return "plain_cpu_platform.PlainCpu"
