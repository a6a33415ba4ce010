"""What a build leaves has the version that pom.xml names."""

import json
import tarfile
import zipfile

import pytest
from release_support import run


@pytest.mark.parametrize("name", ["agent", "operator", "sample"])
def test_image_has_the_version_in_its_tag_and_in_each_jar_of_fusebox(image_archives, version, name):
    with tarfile.open(image_archives[name]) as archive:
        (image,) = json.load(archive.extractfile("manifest.json"))
    assert image["RepoTags"] == [f"fusebox/{name}:{version}"]
    jars = list(image_archives[name].parent.glob("image/fusebox/lib/fusebox-*.jar"))
    assert jars
    for file in jars:
        with zipfile.ZipFile(file) as jar:
            assert f"Implementation-Version: {version}" in jar.read("META-INF/MANIFEST.MF").decode().splitlines(), file


def test_build_deletes_the_jars_that_an_earlier_version_left(root, agent_home, version, tmp_path):
    """Builds the sample, the smallest module with a folder of jars, in a copy of its sources."""
    files = run("git", "ls-files", "*pom.xml", ".mvn", "LICENSE", "client/java/src/main", "testing/sample", cwd=root)
    run("cp", "--parents", *files.stdout.split(), tmp_path, cwd=root)
    libraries = tmp_path / "testing/sample/target/lib"
    libraries.mkdir(parents=True)
    for stale in ("fusebox-sample-0.1.0-SNAPSHOT.jar", "fusebox-client-0.1.0-SNAPSHOT.jar", "jspecify-0.3.0.jar"):
        (libraries / stale).write_text("stale")
    script = (
        'for part in progress packages java; do . "$0/tools/launch/$part.sh"; done; root=$PWD; use_maven; maven "$@"'
    )
    options = ["-Pquick", "-pl", "testing/sample", "-am", "-Dmaven.test.skip=true", "package"]
    run("sh", "-c", script, root, *options, cwd=tmp_path)
    assert [jar.name for jar in libraries.iterdir() if jar.read_bytes() == b"stale"] == []
    assert (libraries / f"fusebox-client-{version}.jar").exists()
