"""Lets vLLM's own wheel serve GPT-2 greedily on any CPU. Only arithmetic is supplied here, in plain PyTorch.

The server, the engine, the workers, their signals and their communication are vLLM's, unchanged.
"""

import os
from collections.abc import Callable, Iterator

import torch
from torch import Tensor
from vllm.platforms.cpu import CpuPlatform
from vllm.platforms.interface import CpuArchEnum

KERNELS: dict[str, object] = {
    "init_cpu_memory_env": lambda *_: None,
    "gelu_new": None,
    "get_scheduler_metadata": lambda *_: torch.empty(0),
}


class PlainCpu(CpuPlatform):
    @classmethod
    def get_cpu_architecture(cls) -> object:
        return CpuArchEnum.OTHER

    @classmethod
    def import_kernels(cls) -> None:
        for name, function in KERNELS.items():
            setattr(torch.ops._C, name, function)

    @classmethod
    def check_and_update_config(cls, vllm_config: object) -> None:
        super().check_and_update_config(vllm_config)
        # Forking saves three of five imports of vLLM.
        os.environ["VLLM_WORKER_MULTIPROC_METHOD"] = "fork"


def kernel(function: Callable[..., object]) -> None:
    KERNELS[function.__name__] = function


def spans(requests: Tensor, starts: Tensor) -> Iterator[tuple[int, int, int, int]]:
    edges = starts.tolist()
    return zip(range(len(requests)), requests.tolist(), edges, edges[1:])


@kernel
def gather_block_table_cpu(table: Tensor, out: Tensor, requests: Tensor, _counts: object, padded: int) -> None:
    out[:padded] = 0
    out[: len(requests)] = table[requests]


@kernel
def compute_slot_mapping_cpu(
    table: Tensor,
    slots: Tensor,
    requests: Tensor,
    starts: Tensor,
    positions: Tensor,
    size: int,
    enabled: bool,
    padding: int,
) -> None:
    slots.fill_(padding)
    for _, request, a, b in spans(requests, starts):
        if enabled and request >= 0:
            slots[a:b] = table[request, positions[a:b] // size] * size + positions[a:b] % size


@kernel
def prepare_prefill_inputs_cpu(
    ids: Tensor, _next: object, requests: Tensor, starts: Tensor, tokens: Tensor, prompts: Tensor, done: Tensor
) -> None:
    for _, request, a, b in spans(requests, starts):
        if done[request] < prompts[request]:
            ids[a:b] = tokens[request, done[request] :][: b - a]


@kernel
def prepare_pos_seq_lens_cpu(
    requests: Tensor, starts: Tensor, done: Tensor, positions: Tensor, lengths: Tensor
) -> None:
    lengths.zero_()
    for row, request, a, b in spans(requests, starts):
        lengths[row], positions[a:b] = done[request] + b - a, done[request] + torch.arange(b - a)


@kernel
def combine_sampled_and_draft_tokens_cpu(
    ids: Tensor, requests: Tensor, last: Tensor, starts: Tensor, lengths: Tensor, prompts: Tensor, *_: object
) -> Tensor:
    for row, request, _a, b in spans(requests, starts):
        if lengths[row] > prompts[request]:
            ids[b - 1] = int(last[request])
    return starts[1 : len(requests) + 1].long() - 1


@kernel
def post_update_cpu(
    requests: Tensor,
    done: Tensor,
    last: Tensor,
    _bins: object,
    sampled: Tensor,
    counts: Tensor,
    rejected: Tensor,
    starts: Tensor | None,
    tokens: Tensor,
    totals: Tensor,
) -> None:
    for row, request in enumerate(requests.tolist()):
        if request >= 0:
            if counts[row]:
                last[request] = tokens[request, int(totals[request])] = int(sampled[row, 0])
                totals[request] += 1
            done[request] += (0 if starts is None else starts[row + 1] - starts[row]) - rejected[row]


@kernel
def gumbel_sample_cpu(logits: Tensor, *_: object) -> Tensor:
    return logits.argmax(-1)


@kernel
def cpu_attn_reshape_and_cache(
    key: Tensor, value: Tensor, keys: Tensor, values: Tensor, slots: Tensor, *_: object
) -> None:
    rows = (slots[: len(key)] >= 0).nonzero()[:, 0]
    block, place = slots[rows] // keys.shape[2], slots[rows] % keys.shape[2]
    keys[block, :, place], values[block, :, place] = key[rows], value[rows]


@kernel
def cpu_attention_with_kv_cache(
    query: Tensor,
    keys: Tensor,
    values: Tensor,
    out: Tensor,
    starts: Tensor,
    lengths: Tensor,
    scale: float,
    _causal: object,
    _alibi: object,
    _window: object,
    table: Tensor,
    *_: object,
) -> None:
    for row, length, a, b in spans(lengths, starts):
        blocks = table[row, : -(-length // keys.shape[2])].long()
        k, v = (each[blocks].transpose(0, 1).flatten(1, 2)[:, :length] for each in (keys, values))
        mask = torch.ones(b - a, length, dtype=torch.bool).tril(length - (b - a))
        result = torch.nn.functional.scaled_dot_product_attention(query[a:b].transpose(0, 1), k, v, mask, scale=scale)
        out[a:b] = result.transpose(0, 1)
