"""Which long tests ./fusebox test draws. It runs in a checkout of fake tests."""

from pathlib import Path

import pytest
from fake_checkout import ROTATING_CASES, Checkout
from release_support import run


@pytest.fixture
def checkout(root: Path, tmp_path: Path) -> Checkout:
    """Its only commit is the last release."""
    made = Checkout(root, tmp_path)
    made.write("cases/test_rotating.py", ROTATING_CASES)
    made.write("rival")
    author = "-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"
    for words in ["init"], ["add", "rival"], [*author, "commit", "--message=Release"]:
        run("git", *words, cwd=tmp_path)
    made.write("testing/compat/releases.tsv", "0.1.0\tHEAD\n")
    return made


def drawn(checkout: Checkout, group: str) -> list[str]:
    return [name.removeprefix(f"{group}-") for name in checkout.ran() if name.startswith(f"{group}-")]


def test_draw_has_each_value_and_unmarked_test_and_depends_only_on_the_seed(checkout: Checkout) -> None:
    draws = []
    for seed in 1, 2, 1:
        assert checkout.run(f"long-upgrade --seed {seed}") == "8 passed, 0 failed"
        assert checkout.ran()[:3] == ["a", "ab", "c"]
        assert (set("".join(drawn(checkout, "pair"))), len(drawn(checkout, "shared"))) == (set("fghlm"), 2)
        draws.append(checkout.ran())
    assert draws[0] == draws[2] != draws[1]


def test_run_prints_its_seed_and_keeps_it_until_the_tier_has_passed(
    checkout: Checkout, capsys: pytest.CaptureFixture[str]
) -> None:
    stored = checkout.folder / "target/test-reports/seed"
    checkout.run("--release", *(f"shared-{name}.fails" for name in [*range(20), "single"]))
    failed = [f"shared-{name}" for name in drawn(checkout, "shared")]
    assert f"--seed {stored.read_text()}." in capsys.readouterr().out
    assert checkout.run("--release").endswith(" 0 failed")
    assert (checkout.ran(), stored.exists()) == (failed, False)


def test_test_without_fusebox_runs_when_its_path_has_changed_since_the_last_release(checkout: Checkout) -> None:
    checkout.write("rival", "a newer version")
    checkout.run("long-upgrade")
    assert "rival" in checkout.ran()


def test_full_run_leaves_out_no_long_test_and_failed_repeats_one_that_no_draw_has(checkout: Checkout) -> None:
    assert checkout.run("long-upgrade --full", "soak.fails") == "31 passed, 1 failed"
    checkout.run("--failed")
    assert checkout.ran() == ["soak"]
