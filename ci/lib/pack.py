"""Makes an archive of a folder: pack.py FOLDER ARCHIVE, which ends in .tar.gz or .zip.

The same files and the same SOURCE_DATE_EPOCH give the same archive, on Linux and on macOS.
"""

import gzip
import os
import stat
import sys
import tarfile
import time
import zipfile
from pathlib import Path


def _mode(path: Path) -> int:
    return 0o755 if path.lstat().st_mode & stat.S_IXUSR else 0o644


def _write_tar(files: dict[str, Path], archive: Path, seconds: int) -> None:
    with (
        archive.open("wb") as file,
        gzip.GzipFile("", "wb", fileobj=file, mtime=0) as compressed,
        tarfile.open(fileobj=compressed, mode="w", format=tarfile.GNU_FORMAT) as tar,
    ):

        def normalize(entry: tarfile.TarInfo) -> tarfile.TarInfo:
            entry.mode, entry.mtime = _mode(files[entry.name]), seconds
            entry.uid = entry.gid = 0
            entry.uname = entry.gname = ""
            return entry

        for name, path in files.items():
            tar.add(path, name, recursive=False, filter=normalize)


def _write_zip(files: dict[str, Path], archive: Path, seconds: int) -> None:
    with zipfile.ZipFile(archive, "w") as packed:
        for name, path in files.items():
            if path.is_file():
                entry = zipfile.ZipInfo(name, time.gmtime(seconds)[:6])
                entry.external_attr = (stat.S_IFREG | _mode(path)) << 16
                packed.writestr(entry, path.read_bytes(), zipfile.ZIP_DEFLATED)


def _pack(folder: Path, archive: Path) -> None:
    paths = sorted([folder, *folder.rglob("*")])
    files = {path.relative_to(folder.parent).as_posix(): path for path in paths}
    write = _write_zip if archive.suffix == ".zip" else _write_tar
    write(files, archive, int(os.environ["SOURCE_DATE_EPOCH"]))


if __name__ == "__main__":
    _pack(*map(Path, sys.argv[1:]))
