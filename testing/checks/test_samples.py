"""The samples that testing/controllers runs, as far as they can be checked without a cluster."""

import json
import re

import pytest
import yaml
from driver.manifests import GROUP, RUN, pod_templates


@pytest.mark.parametrize("kind", ["jobset", "leaderworkerset", "trainjob", "pytorchjob"])
def test_sample_has_nothing_of_fusebox_but_two_labels(root, kind):
    objects = list(yaml.safe_load_all((root / f"deploy/samples/{kind}.yaml").read_text(encoding="utf-8")))
    assert all(template["metadata"]["labels"].keys() == {GROUP, RUN} for template in pod_templates(objects))
    assert set(re.findall(r'[^"]*fusebox[^"]*', json.dumps(objects), re.IGNORECASE)) == {GROUP, RUN}
