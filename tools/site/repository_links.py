"""A MkDocs hook for the links that leave docs/, so that one relative link works in the repository and on the site.

Each such target becomes a page below repository/: Markdown as it is, another file as code, and a folder as a list.
A link to a missing target stays unchanged, so that the strict build reports it.
"""

import posixpath
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files

# Code comes first, so that brackets inside it are not taken for a link.
CODE_OR_LINK = re.compile(
    r"^ *(?P<fence>```+).*?^ *(?P=fence)|`[^`\n]+`|\]\((?P<path>[^)\s:#]+)(?P<anchor>#[^)\s]*)?\)",
    re.MULTILINE | re.DOTALL,
)
NOT_SEARCHED = "---\nsearch: {exclude: true}\n---\n"
PICTURES = {".png", ".svg"}
BUILT_FOLDERS = {"target", "node_modules", "__pycache__"}


def on_files(files: Files, config: MkDocsConfig) -> Files:
    docs = Path(config.docs_dir).resolve()
    pending = [docs / page.src_uri for page in files.documentation_pages()]
    seen = set(pending)
    while pending:
        source = pending.pop()
        uri = site_uri(source, docs)
        if source.suffix in PICTURES:
            files.append(File.generated(config, uri, abs_src_path=str(source)))
            continue
        text, targets = rewrite_links(source, docs)
        if page := files.get_file_from_path(uri):
            page.content_string = text
        else:
            files.append(File.generated(config, uri, content=text))
        pending += sorted(target for target in targets - seen if not target.is_relative_to(docs))
        seen |= targets
    return files


def site_uri(path: Path, docs: Path) -> str:
    if path.is_relative_to(docs):
        return path.relative_to(docs).as_posix()
    uri = f"repository/{path.relative_to(docs.parent).as_posix()}"
    return uri if path.suffix in {".md", *PICTURES} else f"{uri}.md"


def rewrite_links(source: Path, docs: Path) -> tuple[str, set[Path]]:
    """Returns the source's page with links for the site, and the targets of those links."""
    targets = set()

    def rewrite(match: re.Match[str]) -> str:
        if not match["path"]:
            return match[0]
        target = (source.parent / match["path"]).resolve()
        if not target.exists() or not target.is_relative_to(docs.parent):
            return match[0]
        if (target / "README.md").is_file():
            target /= "README.md"
        targets.add(target)
        link = posixpath.relpath(site_uri(target, docs), posixpath.dirname(site_uri(source, docs)) or ".")
        return f"]({link}{match['anchor'] or ''})"

    return CODE_OR_LINK.sub(rewrite, as_markdown(source, docs.parent)), targets


def as_markdown(source: Path, root: Path) -> str:
    title = f"# {source.relative_to(root).as_posix()}\n\n"
    if source.is_dir():
        return NOT_SEARCHED + title + folder_listing(source)
    text = source.read_text(encoding="utf-8", errors="replace")
    if source.suffix == ".md":
        return text
    page = f"{title}`````{source.suffix[1:] or 'text'}\n{text.rstrip()}\n`````\n"
    # The chart's values are part of the reference. Other sources would crowd the manual out of the search results.
    return page if source.name == "values.yaml" else NOT_SEARCHED + page


def folder_listing(folder: Path) -> str:
    """Links the files of a folder that has no subfolders, such as a sample. The site holds no whole modules."""
    entries = sorted(each for each in folder.iterdir() if each.name not in BUILT_FOLDERS and each.name[0] != ".")
    if any(each.is_dir() for each in entries):
        return "This folder of the repository holds:\n\n" + "".join(f"- `{each.name}`\n" for each in entries)
    return "".join(f"- [`{each.name}`]({folder.name}/{each.name})\n" for each in entries)
