#!/usr/bin/env python3
"""Delays every byte between ports on loopback, as a WAN does: relay.py ROUND_TRIP_MS PORT:NODE_PORT..."""

import queue
import signal
import socket
import sys
import threading
import time
from contextlib import suppress

HOST = "127.0.0.1"


class Relay:
    """Delays the connections to the nodes."""

    round_trip_ms = 0

    def start(self, port: int, node_port: int) -> None:
        listener = socket.create_server((HOST, port))
        threading.Thread(target=self.serve, args=(listener, node_port), daemon=True).start()

    def serve(self, listener: socket.socket, port: int) -> None:
        while True:
            caller, _ = listener.accept()
            threading.Thread(target=self.connect, args=(caller, port), daemon=True).start()

    def connect(self, caller: socket.socket, port: int) -> None:
        with suppress(OSError), caller, socket.create_connection((HOST, port)) as node:
            threading.Thread(target=self.copy, args=(caller, node), daemon=True).start()
            self.copy(node, caller)

    def copy(self, source: socket.socket, target: socket.socket) -> None:
        chunks: queue.SimpleQueue[tuple[float, bytes] | None] = queue.SimpleQueue()

        def receive() -> None:
            with suppress(OSError):
                while data := source.recv(65536):
                    chunks.put((time.monotonic() + self.round_trip_ms / 2000, data))
            chunks.put(None)

        threading.Thread(target=receive, daemon=True).start()
        with suppress(OSError):
            target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while chunk := chunks.get():
                arrival, data = chunk
                time.sleep(max(0, arrival - time.monotonic()))
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)


if __name__ == "__main__":
    relay = Relay()
    relay.round_trip_ms = int(sys.argv[1])
    for ports in sys.argv[2:]:
        relay.start(*map(int, ports.split(":")))
    signal.pause()
