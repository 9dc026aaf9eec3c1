"""A store that replaces one file with each write. The setting `trait` adds a defect, or a harmless habit."""

import json
import os

import host

OPENING = set()
OPENED = set()
LEAKED = {}


class Engine:
    def __init__(self, folder, settings):
        self.trait = settings["trait"]
        self.folder = os.environ.get("FOLDER", folder)
        self.file = self.folder + "/data"
        if folder in OPENING:
            raise RuntimeError("an earlier opening has left the process dirty")
        OPENING.add(folder)
        self.refusals = 0
        self.crashed = os.path.exists(self.file + ".new")
        if self.trait == "locks-by-pid":
            self.lock()
        if self.trait == "syncs-beside-its-folder":
            with open(self.folder + ".hot", "w") as file:
                os.fsync(file)
        if self.trait == "lists-its-variables":
            # the recorder must turn off a leak sanitizer, which cannot run under ptrace
            print(*sorted(os.environ.keys() - {"LSAN_OPTIONS"}), file=open(os.environ["VARIABLES"], "a"), flush=True)
        if self.trait == "expects-its-boot":
            self.require_same_boot()
        if self.trait.endswith("stats-often") and not OPENED:
            for _ in range(30_000):
                os.stat(self.folder)
        if self.trait.startswith("knows-its-inode"):
            self.require_same_file()
        if self.trait.startswith("rejects-its-own-inode"):
            self.reject_same_file()
        if self.trait == "trusts-a-time" and os.path.exists(self.file) and os.stat(self.file).st_mtime == 0:
            raise RuntimeError("the file is marked as obsolete")
        if self.trait == "recovery-throws-and-leaks-a-lock" and os.path.exists(self.file):
            self.lock_by_inode()
        if self.trait == "failed-opening-drops-data" and self.crashed and os.path.exists(self.file):
            os.unlink(self.file)
            OPENING.remove(folder)
            raise RuntimeError("a temporary file is in the way")
        if self.crashed:
            self.recover()
        self.entries = self.load() if os.path.exists(self.file) else {}
        OPENING.remove(folder)
        OPENED.add(folder)

    def lock(self):
        lock = self.folder + "/lock"
        if os.path.exists(lock):
            raise RuntimeError("the owner of the lock is alive")
        if os.path.islink(lock):
            os.unlink(lock)
        os.symlink(f"/proc/{os.getpid()}", lock)

    def lock_by_inode(self):
        number = os.stat(self.file).st_ino
        if number in LEAKED:
            raise RuntimeError("this process has locked the file")
        if self.crashed:
            LEAKED[number] = open(self.file)
            raise RuntimeError("a temporary file is in the way")

    def require_same_boot(self):
        with open("/proc/sys/kernel/random/boot_id") as file:
            boot = file.read().strip()
        if any(name.startswith("boot-") and name != "boot-" + boot for name in os.listdir(self.folder)):
            raise RuntimeError("the machine has restarted")
        os.makedirs(self.folder + "/boot-" + boot, exist_ok=True)

    def require_same_file(self):
        anchor = self.folder + "/anchor"
        os.makedirs(anchor, exist_ok=True)
        folder = os.open(self.folder, os.O_RDONLY)
        os.fsync(folder)
        os.close(folder)
        own = f"stamp-{os.stat(anchor).st_ino}-{os.stat(anchor).st_ctime_ns}"
        if any(name.startswith("stamp-") and name != own for name in os.listdir(self.folder)):
            raise RuntimeError("the store was copied")
        os.makedirs(self.folder + "/" + own, exist_ok=True)

    def reject_same_file(self):
        own = f"{self.folder}/inode-{os.stat(self.folder).st_ino}"
        if self.crashed and os.path.exists(own):
            raise RuntimeError("a cache is stale")
        os.makedirs(own, exist_ok=True)

    def recover(self):
        if self.trait == "recovery-fails-assertion":
            with open(os.environ["ANTITHESIS_SDK_LOCAL_OUTPUT"], "a") as file:
                print(json.dumps({"antithesis_assert": {"display_type": "Unreachable", "hit": True}}), file=file)
        if self.trait == "recovery-logs-panic":
            print("panic: a background task has failed", flush=True)
        if self.trait == "recovers-only-when-warm" and not OPENED:
            raise RuntimeError("the codec is not registered")
        if self.trait == "recovery-throws":
            raise RuntimeError("a temporary file is in the way")
        if self.trait == "recovery-exits":
            os._exit(7)
        if self.trait == "recovery-is-not-atomic" and os.path.exists(self.file):
            os.rename(self.file, self.file + ".new")
            os.rename(self.file + ".new", self.file)

    def home(self):
        return self.folder[::-1] if self.trait == "encodes-its-path" else ""

    def load(self):
        with open(self.file) as file:
            home, entries = json.load(file)
        if home != self.home():
            raise RuntimeError("the store was moved")
        return entries

    def write(self, batch, sync):
        if self.trait == "recovers-read-only" and self.crashed:
            self.refusals += 1
            # the error spares the test the wait for a timeout
            raise host.NotTaken("read-only") if self.refusals < 3 else RuntimeError("still read-only")
        if self.trait == "rejects-batches" and len(batch) > 1:
            raise host.NotTaken("busy")
        self.entries.update(batch)
        if sync or self.trait != "close-drops-buffer":
            self.save()

    def save(self):
        with open(self.file + ".new", "w") as file:
            file.write(json.dumps([self.home(), self.entries]))
            file.flush()
            os.fsync(file)
        if self.trait == "trusts-a-time" and os.path.exists(self.file):
            os.utime(self.file, (0, 0))
        os.rename(self.file + ".new", self.file)
        if self.trait != "no-folder-sync":
            folder = os.open(self.folder, os.O_RDONLY)
            os.fsync(folder)
            os.close(folder)

    def get(self, key):
        if self.trait == "recovery-drops-index" and self.crashed:
            return None
        return self.entries.get(key)

    def scan(self, start, end):
        return [(key, value) for key, value in sorted(self.entries.items()) if value and start <= key < end]

    def close(self):
        if self.trait == "locks-by-pid":
            os.unlink(self.folder + "/lock")


host.serve(Engine)
