"""Passes LDAP from a loopback address to the privileged socket of the rig's Samba, for a client that cannot bind.

    relay.py ADDRESS SOCKET
"""

import asyncio
import sys


async def copy(reader, writer):
    while data := await reader.read(65536):
        writer.write(data)
        await writer.drain()
    writer.close()


async def serve(from_client, to_client):
    from_samba, to_samba = await asyncio.open_unix_connection(sys.argv[2])
    await asyncio.gather(copy(from_client, to_samba), copy(from_samba, to_client), return_exceptions=True)


async def main():
    await (await asyncio.start_server(serve, sys.argv[1], 389)).serve_forever()


asyncio.run(main())
