"""Passes LDAP from a loopback address to the rig's Samba, for a client that cannot bind.

    relay.py ADDRESS SOCKET                              to the privileged socket
    relay.py ADDRESS CONTROLLER CA-FILE USER PASSWORD    over LDAPS, bound as this user
"""

import asyncio
import ssl
import sys


async def copy(reader, writer):
    while data := await reader.read(65536):
        writer.write(data)
        await writer.drain()
    writer.close()


def element(tag: int, content: bytes) -> bytes:
    """In BER, for less than 128 bytes."""
    return bytes([tag, len(content)]) + content


async def bind(controller: str, ca_file: str, user: str, password: str) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    reader, writer = await asyncio.open_connection(controller, 636, ssl=ssl.create_default_context(cafile=ca_file))
    request = element(0x02, b"\3") + element(0x04, user.encode()) + element(0x80, password.encode())
    writer.write(element(0x30, element(0x02, b"\1") + element(0x60, request)))
    if element(0x0A, b"\0") not in await reader.read(65536):
        sys.exit(f"relay: cannot bind as {user}")
    return reader, writer


async def serve(from_client, to_client):
    from_samba, to_samba = await (bind(*sys.argv[2:]) if sys.argv[3:] else asyncio.open_unix_connection(sys.argv[2]))
    await asyncio.gather(copy(from_client, to_samba), copy(from_samba, to_client), return_exceptions=True)


async def main():
    await (await asyncio.start_server(serve, sys.argv[1], 389)).serve_forever()


asyncio.run(main())
