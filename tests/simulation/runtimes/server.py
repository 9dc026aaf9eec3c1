"""A sound server on asyncio. RuntimesTest describes its protocol."""

import asyncio
import os
import sys


def save(value):
    with open("." + value, "w") as draft:
        draft.write(value + "\n")
        draft.flush()
        os.fsync(draft)  # syncs the value
    os.rename("." + value, value)
    folder = os.open(".", os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def load():
    text = ""
    for name in os.listdir():
        if name.startswith("c"):
            with open(name) as file:
                text += file.read()
    return text


async def answer(reader, writer):
    try:
        method, path, _ = (await reader.readuntil(b"\r\n\r\n")).decode().split(" ", 2)
        body = await asyncio.to_thread(load) if method == "GET" else await asyncio.to_thread(save, path[1:]) or ""
        writer.write(f"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        await writer.drain()
    except (asyncio.IncompleteReadError, ConnectionError):
        pass  # the client has gone
    finally:
        writer.close()


async def serve(port):
    await (await asyncio.start_server(answer, "127.0.0.1", port)).serve_forever()


if sys.argv[1] == "serve":
    asyncio.run(serve(int(sys.argv[2])))
else:
    for argument in sys.argv[2:]:
        save(argument)
        print(argument)
