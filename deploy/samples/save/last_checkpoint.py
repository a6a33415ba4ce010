"""Finds the newest complete checkpoint in a folder, or returns None. A rank that crashes can leave a torn one.

trainer.train(resume_from_checkpoint=last_of_transformers(trainer.args.output_dir))
"""

import re
import zipfile
from collections.abc import Iterable
from pathlib import Path


def last_of_transformers(folder: str) -> str | None:
    """The Trainer writes its state last."""
    states = Path(folder).glob("checkpoint-*/trainer_state.json")
    return _highest_step(state.parent for state in states if state.stat().st_size)


def last_of_lightning(folder: str) -> str | None:
    """For the default names of ModelCheckpoint."""
    return _highest_step(filter(_lightning_has_finished, Path(folder).glob("*step=*.ckpt")))


def last_sharded(folder: str) -> str | None:
    """For torch.distributed.checkpoint, with a folder step-N for each save. Its metadata follows all shards."""
    return _highest_step(metadata.parent for metadata in Path(folder).glob("step-*/.metadata"))


def _lightning_has_finished(path: Path) -> bool:
    """A torn file lacks the end of its archive. In a folder of shards, meta.pt comes last, or DeepSpeed's latest."""
    return zipfile.is_zipfile(path) or zipfile.is_zipfile(path / "meta.pt") or (path / "latest").is_file()


def _highest_step(paths: Iterable[Path]) -> str | None:
    steps = {int(re.findall(r"(?:checkpoint|step)[-=](\d+)", path.name)[0]): str(path) for path in paths}
    return steps[max(steps)] if steps else None
