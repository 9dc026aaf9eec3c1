"""A store in memory with every operation, for EngineTemplatesTest. Only the folder named copy is undamaged."""

import contextlib

import host


class Engine:
    def __init__(self, folder, settings):
        self.data = {"opened": folder + settings["size"]}

    def close(self):
        self.data.clear()

    def write(self, batch, sync):
        if not sync:
            raise host.NotTaken("busy")
        self.data = {key: value for key, value in {**self.data, **batch}.items() if value is not None}

    def get(self, key):
        return self.data.get(key)

    def scan(self, start, end):
        return ((key, value.encode()) for key, value in sorted(self.data.items()) if start <= key < end)

    def snapshot(self):
        return contextlib.nullcontext(self.scan)

    def verify(self):
        if self.get("opened") != "copy8":
            raise OSError("damaged")

    def backup_to(self, folder):
        self.data["backup"] = folder

    def maintenance(self):
        return {"clear": self.close}


host.serve(Engine)
