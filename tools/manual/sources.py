"""Reads names and their descriptions from the text of the repository's files, so that no build is needed."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
_STRING = r'"((?:[^"\\]|\\.)*)"'

type Row = list[str]


class SourceError(Exception):
    """A file lacks what a table needs."""


def read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def matches(pattern: str, text: str, where: str) -> list[re.Match[str]]:
    """Demands a match, because a table would otherwise become empty when its source changes."""
    found = list(re.finditer(pattern, text, re.MULTILINE))
    if not found:
        raise SourceError(f"{where} has nothing that matches {pattern}. Adapt tools/manual to it.")
    return found


def camel_case(constant: str) -> str:
    return "".join(word if word == "PDB" else word.title() for word in constant.split("_"))


def words(constant: str) -> str:
    return constant.lower().replace("_", " ")


def _first_sentence(javadoc: str) -> str:
    text = " ".join(re.sub(r"(?m)^ *\*", "", javadoc).split())
    text = re.sub(r"\{@link \w*#([A-Z_]+)\}", lambda link: f"*{words(link[1])}*", text)
    text = re.sub(r"\{@link(?:plain)? \S+ ([^}]+)\}", r"\1", text)
    text = re.sub(r"\{@(?:code|link) ([^}]+)\}", r"`\1`", text)
    return re.split(r"(?<=\.) (?=[A-Z`<*])", re.sub("</?em>", "", text))[0]


def _described(text: str, declaration: str, path: str) -> dict[str, str]:
    sentences = {}
    for found in matches(rf"(?:/\*\*((?:[^*]|\*(?!/))*)\*/\s*)?^{declaration}", text, path):
        if not found[1]:
            raise SourceError(f"{found[2]} in {path} has no comment. Write one: the manual shows its first sentence.")
        sentences[found[2]] = _first_sentence(found[1])
    return sentences


def enum_constants(path: str, enum: str = "") -> dict[str, str]:
    """The first sentence of each constant's comment, by the constant's name. `enum` names a nested enum."""
    declaration = rf"(?s)^( *)(?:public )?enum {enum or Path(path).stem}\b.*?\{{(.*?)^\1\}}"
    indent, body = matches(declaration, read(path), path)[0].groups()
    return _described(body, rf"{indent}    ([A-Z][A-Z_]+)(?:\(.*\))?(?: \{{|[,;]?$)", path)


def string_constants(path: str) -> dict[str, str]:
    """The first sentence of each constant's comment, by the constant's value."""
    return _described(read(path), r'    (?:public )?static final String \w+ = "(\w+)";', path)


def enum_messages(path: str) -> dict[str, str]:
    return {each[1]: each[2] for each in matches(rf"^    ([A-Z_]+)\(\s*{_STRING}\)", read(path), path)}


def go_reasons(path: str) -> dict[str, str]:
    """Each comment begins with the constant's name and "means that"."""
    text = read(path)
    found = matches(r'((?:^\t//.*\n)*)^\t\w+ +Reason = "(\w+)"', text, path)
    sentences = {}
    for comment, name in (each.groups() for each in found):
        _, lead, sentence = " ".join(comment.replace("//", "").split()).partition(f"{name} means that ")
        if not lead:
            raise SourceError(f'{name} in {path} needs a comment that begins with "{name} means that".')
        sentences[name] = sentence
    return sentences


def usage_options(path: str) -> list[Row]:
    """An option's help begins in column 21, on its own line or the next."""
    found = matches(r"^  (--[\w=-]+(?: [A-Z]+\b)?)\s+(.*(?:\n {21}.*)*)", read(path), path)
    return [[each[1], " ".join(each[2].split())] for each in found]


def agent_options(path: str) -> list[Row]:
    text = re.sub(r'"\s*\+ "', "", read(path))
    found = matches(rf'(?:withValue|flag)\(\s*"([\w-]+)",\s*(?:"([A-Z:]+)",\s*)?{_STRING}', text, path)
    return [[f"--{each[1]} {each[2] or ''}".strip(), each[3].replace('\\"', "`")] for each in found]


def metrics(folder: str) -> list[Row]:
    """The name, labels and help of each metric in the folder's classes. The labels are empty if no call names them."""
    text = "\n".join(file.read_text(encoding="utf-8") for file in sorted((ROOT / folder).glob("*.java")))
    text = re.sub(r'counter\(text, "(\w+)"', r'counter(text, "fusebox_\1_total"', re.sub(r'"\s*\+ "', "", text))
    # These helpers add the labels themselves.
    implied = {"groupCounter": "namespace, group", "namespaces.counter": "namespace", "nodes.counter": "node"}
    pattern = (
        r'(?:([\w.]+)\(\s*)?"(fusebox_\w+)"[^"]*(?:"(?:counter|gauge|histogram)",\s*)?"([A-Z0-9][^"]*\.)"'
        r"(?:[),]\s*(?:\.labelNames|List\.of)\(([^)]*)\))?"
    )
    found = (each.groups("") for each in matches(pattern, text, folder))
    return sorted(
        [name, labels.replace('"', "") or implied.get(call, ""), meaning] for call, name, meaning, labels in found
    )


def chart_values(path: str) -> list[Row]:
    """The dotted name, default and comment of each value, and of each block that has a comment."""
    rows: list[Row] = []
    names: list[str] = []
    for each in matches(r"((?:^ *#.*\n)*)^( *)([\w./]+):(.*)", read(path), path):
        names[len(each[2]) // 2 :] = [each[3]]
        comment = " ".join(re.sub(r"(?m)^ *#", "", each[1]).split())
        if comment or each[4]:
            rows.append([".".join(names), each[4].strip(), comment])
    return rows
