"""What the built images contain, and how they start.

To check the archives that `./fusebox images --multi-arch` built for the other architecture, set FUSEBOX_IMAGE_ARCH to
arm64 or amd64.
"""

import os
import platform
import re
import shutil
import stat
import subprocess

import pytest
from unpacked_image import UnpackedImage

NAMES = ["agent", "operator", "sample"]
MACHINE = {"amd64": "x86_64", "arm64": "aarch64"}
ELF_MACHINE = {"amd64": 62, "arm64": 183}
# Nehalem has no AVX, and Cortex-A53 is plain ARMv8.0.
OLD_PROCESSOR = {"amd64": "Nehalem", "arm64": "cortex-a53"}
APPLICATION_JAVA_OPTIONS = (
    "-XX:+UseG1GC -XX:+UseZGC -XX:+UseParallelGC -Xms2g -Xmx8g -XX:MaxRAMPercentage=75 -XX:+AlwaysPreTouch -Xshare:off"
    " -Xlog:gc:file=/logs/gc.log -XX:+UseConcMarkSweepGC -javaagent:/otel/javaagent.jar"
)

each_image = pytest.mark.parametrize("name", NAMES)
agent_and_operator = pytest.mark.parametrize("name", ["agent", "operator"])


@pytest.fixture(scope="module")
def images(image_archives, tmp_path_factory):
    architecture = os.environ.get("FUSEBOX_IMAGE_ARCH")
    if architecture and MACHINE.get(architecture) != platform.machine():
        image_archives = {name: path.with_stem(f"{path.stem}-{architecture}") for name, path in image_archives.items()}
    if missing := [str(path) for path in image_archives.values() if not path.exists()]:
        pytest.fail(f"{missing[0]} is missing; build it with ./fusebox images --multi-arch")
    unpacked = {name: UnpackedImage(image_archives[name], tmp_path_factory.mktemp(name)) for name in NAMES}
    yield unpacked
    for image in unpacked.values():
        shutil.rmtree(image.root)


@pytest.fixture
def image(images, name):
    return images[name]


def has_component(image, url_prefix):
    return any(component.get("purl", "").startswith(url_prefix) for component in image.components())


@each_image
def test_image_runs_as_an_ordinary_user(image):
    assert image.config["config"]["User"] == "65532:65532"


@each_image
def test_entry_point_is_the_program_that_starts_java_in_a_clean_environment(image):
    assert image.config["config"]["Entrypoint"] == ["/fusebox/bin/start"]


@each_image
def test_java_and_the_dynamic_loader_are_executable(image):
    assert image.is_executable("java/bin/java")
    assert any(image.is_executable(path) for path in image.files if re.fullmatch(r"lib[^/]*/(.*/)?ld-[^/]*", path))


@each_image
def test_image_contains_its_class_archive(image):
    assert any(path.startswith("fusebox/classes.") for path in image.files)


@each_image
def test_bill_of_materials_lists_openjdk_and_glibc(image):
    assert {"openjdk", "glibc"} <= {component["name"] for component in image.components()}


@each_image
def test_image_contains_the_licence_of_java(image):
    assert "java/legal/java.base/LICENSE" in image.files


def test_agent_image_contains_fusebox_run_and_lists_the_library_of_go(images):
    assert images["agent"].is_executable("fusebox/bin/fusebox-run")
    assert has_component(images["agent"], "pkg:golang/stdlib@1.")


def test_only_the_agents_image_has_the_parent_that_starts_java_again(images):
    assert [name for name in NAMES if "fusebox/bin/respawn" in images[name].files] == ["agent"]
    assert images["agent"].is_executable("fusebox/bin/respawn")


def test_operator_image_fixes_the_number_of_processors_that_java_sees(images):
    assert "-XX:ActiveProcessorCount=" in (images["operator"].root / "fusebox/java.args").read_text()


@agent_and_operator
def test_image_contains_and_lists_boringssl(image):
    assert any(re.match(r"fusebox/native/.*tcnative", path) for path in image.files)
    assert has_component(image, "pkg:github/google/boringssl@")


@each_image
def test_all_programs_and_libraries_have_the_architecture_of_the_image(image):
    binaries = [path for path, entry in image.files.items() if entry.isfile() and re.search(r"bin/|\.so($|\.)", path)]
    machines = {path: (image.root / path).read_bytes()[18] for path in binaries}
    assert set(machines.values()) == {ELF_MACHINE[image.architecture]}, machines


@each_image
def test_java_starts_with_its_class_archive_on_an_old_processor(root, image, name):
    find_qemu = [root / "tools/image/qemu", MACHINE[image.architecture]]
    qemu = subprocess.run(find_qemu, capture_output=True, text=True, timeout=600)
    if qemu.returncode != 0:
        pytest.skip(qemu.stderr.strip())
    shutil.copy(qemu.stdout.strip(), image.root / "emulator")
    # With either option, the start fails if the class archive does not fit.
    options = ["-XX:AOTMode=on" if "fusebox/classes.aot" in image.files else "-Xshare:on"]
    if name == "sample":
        options.append("--dry-run")
    java = ["/java/bin/java", *options, "@/fusebox/java.args", "--version"]
    done = image.run("/emulator", "-cpu", OLD_PROCESSOR[image.architecture], *java)
    assert done.returncode == 0, done.stdout + done.stderr


def test_agents_class_archive_covers_the_life_of_a_pod_and_the_training_stays_out_of_the_image(images):
    image = images["agent"]
    assert [path for path in image.files if re.search(r"Training|/bc(prov|pkix|util)", path)] == []
    if MACHINE[image.architecture] != platform.machine():
        pytest.skip(f"this machine cannot run the Java of an image for {image.architecture}")
    listing = image.run("/java/bin/java", "-XX:+PrintSharedArchiveAndExit", "@/fusebox/java.args").stdout
    steps = {
        "enrolment": "proto.v1.CertificateReply",
        "operator": "agent.operator.OperatorStream",
        "fusebox-run": "agent.local.SupervisorRoute$Lease",
        "lost member": "agent.wire.EvidenceCodec",
    }
    assert [step for step, name in steps.items() if f" dev.fusebox.{name} " not in listing] == []


@agent_and_operator
@pytest.mark.parametrize("variable", ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"])
def test_image_starts_in_spite_of_java_options_meant_for_the_application(image, variable):
    if MACHINE[image.architecture] != platform.machine():
        pytest.skip(f"this machine cannot run the entry point of an image for {image.architecture}")
    done = image.run("/fusebox/bin/start", "--version", **{variable: APPLICATION_JAVA_OPTIONS})
    assert done.returncode == 0, done.stdout + done.stderr


@each_image
def test_image_has_no_shell(image):
    assert [path for path in image.files if re.search(r"/(sh|bash|dash|ash|busybox)$", path)] == []


@each_image
def test_image_has_no_set_user_id_or_set_group_id_file(image):
    special = stat.S_ISUID | stat.S_ISGID
    assert [path for path, entry in image.files.items() if entry.isfile() and entry.mode & special] == []


@each_image
def test_image_has_nothing_in_tmp(image):
    assert [path for path in image.files if path.startswith("tmp/")] == []


def test_all_images_share_one_runtime_layer(images):
    (layer,) = images["agent"].runtime_layers
    assert {name: image.runtime_layers for name, image in images.items()} == {name: [layer] for name in NAMES}
