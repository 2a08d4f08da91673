"""borg_read.py POSITION BYTES SECONDS: read and verify a slice of the repository $BORG_REPO.

No command of borg can do this beside a backup: `borg check --max-duration` writes to the repository
and has no limit for bytes, and `borg extract` reads shared data again for each archive. So this
program uses borg's own modules. It reads the objects in the order of their IDs, whose first two
bytes are their position, and prints each position before which all is well. See backup_test.sh.

The exit status is 0 if no error was found, and 75 if the repository was changed meanwhile. Damage
is reported in a line that begins with "damage:".

borg_read.py info: print the sizes of recent archives, in the format of `borg info --json`.
borg_read.py borg ARGUMENT...: run borg, which then opens a remote repository in the same safe way.
"""
import argparse
import concurrent.futures
import json
import os
import re
import sys
import time

from borg.logger import setup_logging

# borg's own main() does this too, and every message would appear twice.
if sys.argv[1:2] != ["borg"]:
    setup_logging()

from borg.archive import Archive
from borg.helpers import IntegrityError, Location, Manifest
from borg.remote import RemoteRepository
from borg.repository import Repository

PARTS = 65536
CHANGED = 75
# By default, a job gives up if it has not got the lock after one second.
LOCK_SECONDS = 0.2


class Damage(Exception):
    pass


def leave(status):
    """Exit at once. Closing a remote repository would first receive all that we have asked for."""
    sys.stderr.flush()
    os._exit(status)


def open_remote(repository, location, connect=RemoteRepository.__init__, **options):
    """The server looks for the index once, and rewrites it if it meets a job's commit. So a second
    connection holds the lock while it looks, but not for as long as a large index takes to load."""
    connect(repository, location, **options)
    guard = RemoteRepository.__new__(RemoteRepository)
    try:
        connect(guard, location, exclusive=True, lock_wait=3, args=options["args"])
    except Exception as error:
        name = getattr(error, "exception_class", type(error).__name__)
        if name == "LockTimeout":
            print("the repository is in use", file=sys.stderr)
            leave(CHANGED)
        # An account that may not write the lock cannot write an index either.
        if name != "LockFailed" or not re.search(r"\[Errno (13|30)\]", str(error)):
            raise
    with concurrent.futures.ThreadPoolExecutor() as pool:
        loading = pool.submit(len, repository)
        concurrent.futures.wait([loading], timeout=LOCK_SECONDS)
        guard.close()
    loading.result()


RemoteRepository.__init__ = open_remote


def open_repository():
    location = Location(os.environ["BORG_REPO"])
    if location.proto != "ssh":
        return Repository(location.path, lock=False).__enter__()
    options = argparse.Namespace(remote_path=None, rsh=None, umask=0o077, debug_topics=[],
                                 upload_ratelimit=0, upload_buffer=0, remote_ratelimit=0)
    return RemoteRepository(location, lock=False, args=options)


def list_objects(repository):
    ids = []
    while True:
        page = repository.list(limit=100000, marker=ids[-1] if ids else None)
        if not page:
            return set(ids) - {Manifest.MANIFEST_ID}
        ids += page


def position_of(object_id):
    return int.from_bytes(object_id[:2], "big")


def bytes_read():
    with open("/proc/self/io") as counts:
        return int(counts.readline().split()[1])


def is_damage(error):
    if isinstance(error, RemoteRepository.RPCError):
        return error.exception_class == "FileNotFoundError"
    return isinstance(error, (Damage, IntegrityError, FileNotFoundError, Repository.ObjectNotFound))


class Reader:
    def __init__(self, position, bytes_max, seconds):
        self.position = position
        self.bytes_max = bytes_max
        self.deadline = time.monotonic() + seconds

    def advance(self, position):
        if position > self.position:
            self.position = position
            print(position, flush=True)
            if bytes_read() >= self.bytes_max or time.monotonic() >= self.deadline:
                leave(0)

    def check_segments(self):
        """In a local repository, a missing file can be found without reading any data."""
        if isinstance(self.repository, Repository):
            for segment in {place[0] for _, place in self.repository.index.iteritems()}:
                os.stat(self.repository.io.segment_filename(segment))

    def check_archive(self, name):
        """An index that was rebuilt no longer lists lost objects, but archives still need them."""
        for item in Archive(self.repository, self.key, self.manifest, name).iter_items():
            if any(chunk.id not in self.ids for chunk in item.get("chunks", [])):
                raise Damage("the archive %r lacks data of %r" % (name, item.path))
            # `borg check --repair` keeps the original list when it replaces lost data.
            if "chunks_healthy" in item:
                raise Damage("the archive %r has zeros for lost data of %r" % (name, item.path))

    def check_objects(self, ids):
        contents = self.repository.get_many(list(ids))
        for object_id in ids:
            self.advance(position_of(object_id))
            self.key.decrypt(object_id, next(contents))

    def read(self):
        self.repository = open_repository()
        self.manifest, self.key = Manifest.load(self.repository, (Manifest.Operation.READ,))
        self.ids = list_objects(self.repository)
        self.check_segments()
        archives = {archive.id: archive.name for archive in self.manifest.archives.list()}
        batch = []
        for object_id in sorted(self.ids.union(archives)):
            if position_of(object_id) < self.position:
                continue
            batch.append(object_id)
            if object_id in archives or len(batch) == 1000:
                self.check_objects(batch)
                batch = []
            if object_id in archives:
                self.check_archive(archives[object_id])
        self.check_objects(batch)
        self.advance(PARTS)


def print_info():
    """Since borg 1.2, the header of an archive has its totals, however many files there are."""
    repository = open_repository()
    manifest, key = Manifest.load(repository, (Manifest.Operation.READ,))
    archives = []
    for entry in manifest.archives.list(sort_by=["ts"])[-50:]:
        header = Archive(repository, key, manifest, entry.name).metadata
        if "nfiles" in header:
            stats = {"nfiles": header.nfiles, "original_size": header.size}
            archives.append({"name": entry.name, "stats": stats})
    mode = getattr(key, "STORAGE", "")
    print(json.dumps({"archives": archives, "encryption": {"mode": mode}}), flush=True)
    leave(0)


def main():
    """A compaction moves objects, so an error counts only if it recurs with a fresh index."""
    reader = Reader(*map(int, sys.argv[1:]))
    failed_at = None
    for _ in range(3):
        try:
            reader.read()
            leave(0)
        except Exception as error:
            if not is_damage(error):
                raise
            if os.path.exists(os.environ["BORG_REPO"] + "/lock.exclusive"):
                break
            if failed_at == reader.position:
                print("damage:", type(error).__name__, error, file=sys.stderr)
                leave(1)
            failed_at = reader.position
    leave(CHANGED)


if sys.argv[1:] == ["info"]:
    print_info()
elif sys.argv[1] == "borg":
    import borg.archiver
    del sys.argv[0]
    borg.archiver.main()
else:
    main()
