#!/usr/bin/env python3
"""Retakes the manual's screenshots, docs/tour-*.png, from a tour and a new realm of its own.

    ops/screenshots.py [PROGRAM]

PROGRAM defaults to target/debug/passquorum; passquorum-window must be in the same folder. Needs the packages of
ops/rig/install.sh, and root for the login screen. Look at the pictures before you commit them.
"""

import argparse
import base64
import json
import math
import os
import random
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
import zlib
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
CHROMIUM = {
    "binary": "/usr/lib/chromium/chromium-headless-shell",
    # Chromium's sandbox does not start as root.
    "args": ["--no-sandbox", "--disable-background-networking", "--disable-lcd-text", "--hide-scrollbars"],
}
# Python's standard library cannot decode a PNG, so the browser does.
DECODE = """
    const image = await createImageBitmap(new Blob([Uint8Array.fromBase64(arguments[0])]));
    const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
    canvas.drawImage(image, 0, 0);
    return new Uint8Array(canvas.getImageData(0, 0, image.width, image.height).data).toBase64();
"""


def free_ports(count: int) -> int:
    """Returns the first of so many free loopback ports in a row."""
    for first in random.sample(range(20000, 30000), 50):
        with suppress(OSError), ExitStack() as sockets:
            for port in range(first, first + count):
                sockets.enter_context(socket.socket()).bind(("127.0.0.1", port))
            return first
    sys.exit("found no free ports")


@contextmanager
def running(command: list[str], folder: str, until: str) -> Iterator[str]:
    """Runs a program, yields its first line that contains `until`, and then ends it with its children."""
    environment = os.environ | {"TMPDIR": folder}
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, env=environment, process_group=0) as process:
        try:
            output = ""
            for line in process.stdout or ():
                if until in line:
                    break
                output += line
            else:
                sys.exit(f"{output}{command[0]} did not start")
            yield line
        finally:
            process.terminate()
            with suppress(subprocess.TimeoutExpired):
                process.wait(30)
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)


def palette_png(rgba: bytes, width: int, height: int) -> bytes:
    """Encodes with the 256 most frequent colours, which takes less than half the space."""
    pixels = list(zip(rgba[0::4], rgba[1::4], rgba[2::4]))
    counts = Counter(pixels)
    palette = [colour for colour, _ in counts.most_common(256)]
    nearest = {colour: min((math.dist(colour, entry), i) for i, entry in enumerate(palette))[1] for colour in counts}
    indexes = bytes(nearest[pixel] for pixel in pixels)
    rows = b"".join(b"\0" + indexes[y * width : (y + 1) * width] for y in range(height))
    chunks = [
        b"IHDR" + struct.pack(">IIBBBBB", width, height, 8, 3, 0, 0, 0),
        b"PLTE" + b"".join(map(bytes, palette)),
        b"IDAT" + zlib.compress(rows, 9),
        b"IEND",
    ]
    return b"\x89PNG\r\n\x1a\n" + b"".join((len(c) - 4).to_bytes(4) + c + zlib.crc32(c).to_bytes(4) for c in chunks)


class Browser:
    """A WebDriver session. Elements are named by XPath, and each search waits for its element."""

    def __init__(self, port: int) -> None:
        self.url = f"http://127.0.0.1:{port}/session"
        self.site = ""
        wanted = {
            "browserName": "chrome-headless-shell",
            # A new realm has a CA of its own.
            "acceptInsecureCerts": True,
            "timeouts": {"implicit": 30000},
            "goog:chromeOptions": CHROMIUM,
        }
        self.url += "/" + self.post("", capabilities={"alwaysMatch": wanted})["sessionId"]
        self.resize(1280, 900)

    def post(self, path: str, **body: object) -> Any:
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with direct.open(self.url + path, json.dumps(body).encode(), timeout=90) as response:
                return json.load(response)["value"]
        except urllib.error.HTTPError as error:
            sys.exit(json.load(error)["value"]["message"])

    def script(self, source: str, *arguments: object) -> Any:
        return self.post("/execute/sync", script=source, args=arguments)

    def resize(self, width: int, height: int) -> None:
        metrics = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}
        self.post("/goog/cdp/execute", cmd="Emulation.setDeviceMetricsOverride", params=metrics)

    def open(self, path: str) -> None:
        self.post("/url", url=self.site + path)

    def find(self, xpath: str) -> str:
        (element,) = self.post("/element", using="xpath", value=xpath).values()
        return f"/element/{element}"

    def wait_for(self, text: str) -> None:
        self.find(f'//main[contains(., "{text}")]')

    def click(self, xpath: str) -> None:
        self.post(self.find(xpath) + "/click")

    def fill(self, label: str, text: str) -> None:
        field = self.find(f'//input[@id = //label[normalize-space() = "{label}"]/@for]')
        self.post(field + "/clear")
        self.post(field + "/value", text=text)

    def submit(self, then: str) -> None:
        self.click('//main//button[@type = "submit" or not(@type)]')
        self.wait_for(then)

    def app_code(self) -> str:
        self.open("/")
        return str(self.script('return document.querySelector(".app-code").textContent'))

    def sign_in(self, path: str, user: str, password: str, then: str) -> None:
        code = self.app_code()
        self.open(path)
        self.fill("User name", user)
        self.fill("Password", password)
        self.submit("Enter the code from your app")
        self.fill("Code from the app", code)
        self.submit(then)

    def save(self, name: str, width: int = 1280, height: int | None = None) -> None:
        """Saves the whole page, or its top if a height is given."""
        self.resize(width, 400)
        height = height or int(self.script("return document.documentElement.scrollHeight"))
        self.resize(width, height)
        time.sleep(1)
        shot = self.post("/goog/cdp/execute", cmd="Page.captureScreenshot", params={})["data"]
        self.write_picture(name, base64.b64decode(shot))

    def write_picture(self, name: str, original: bytes) -> None:
        width, height = struct.unpack_from(">II", original, 16)
        rgba = self.script(DECODE, base64.b64encode(original).decode())
        png = palette_png(base64.b64decode(rgba), width, height)
        (ROOT / f"docs/tour-{name}.png").write_bytes(png)
        print(f"docs/tour-{name}.png: {width} x {height}, {len(png) // 1000} KB")


def capture_tour(browser: Browser, tour: dict[str, Any]) -> None:
    passwords = {account["user"]: account["password"] for account in tour["accounts"]}
    browser.site = tour["tour"].rstrip("/")
    browser.open("/self-service/")
    browser.save("self-service", width=960)

    code = browser.app_code()
    browser.open("/self-service/start/forgot-password")
    browser.fill("Your user name", "alice")
    browser.submit("Confirm that it is you")
    browser.fill("Code from your app, or a recovery code", code)
    browser.submit("Choose a new password")
    browser.fill("New password", "Tour-Passphrase-77")
    browser.fill("New password again", "Tour-Passphrase-77")
    browser.save("new-password", width=960)
    browser.submit("Your password has been changed")

    browser.open("/")
    browser.wait_for("alice@demo.example")
    browser.save("guide", height=1108)

    browser.sign_in("/helpdesk/", "hugo", passwords["hugo"], "Name, email, phone or department")
    browser.fill("Name, email, phone or department", "alice")
    browser.submit("Password last set")
    browser.save("helpdesk", width=1280, height=800)
    browser.click('//button[contains(., "Create a number for the caller")]')
    browser.wait_for("This page continues by itself")
    browser.save("caller-number", width=960)

    browser.sign_in("/admin/", "ada", passwords["ada"], "users have registered")
    browser.save("dashboard", height=922)
    browser.open("/admin/nodes")
    browser.save("cluster")
    browser.open("/admin/policies")
    browser.click('//main//tbody//th/a')
    browser.wait_for("Methods required")
    browser.save("methods", height=970)
    browser.click('//main//a[contains(@href, "/workflows")]')
    browser.click('//main//a[. = "Forgot my password"]')
    browser.find('//h1[contains(., "Forgot my password")]')
    browser.save("designer", height=1186)


def capture_login_screen(browser: Browser, program: str, folder: str, port: int) -> None:
    picture = Path(folder, "login.png")
    ca_file = f"{folder}/demo/node-1/keys/authority.crt"
    environment = os.environ | {"RIG_WINDOW": f"{program}-window"}
    command = [f"{ROOT}/ops/rig/greeter.sh", "picture", f"https://127.0.0.1:{port}/logon/", ca_file, str(picture)]
    subprocess.run(command, env=environment, check=True)
    browser.write_picture("login-screen", picture.read_bytes())


def capture_setup(browser: Browser, program: str, folder: str) -> None:
    port = free_ports(2)
    data = f"--dir={folder}/new"
    init = [program, "init", data, "--name=n1", f"--site-address=127.0.0.1:{port}", f"--cluster-address=127.0.0.1:{port + 1}"]
    (link,) = (word for word in subprocess.check_output(init, text=True).split() if "/admin/setup" in word)
    with running([program, "run", data], folder, until="received the realm's keys"):
        browser.post("/url", url=link)
        browser.fill("Name of your organisation", "Corp")
        browser.submit("Find your domain")
        browser.fill("Domain or domain controller", "corp.example")
        browser.save("set-up", width=960)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", nargs="?", default=str(ROOT / "target/debug/passquorum"))
    program = parser.parse_args().program
    if os.geteuid() != 0 or not Path(f"{program}-window").is_file():
        parser.error(f"for the login screen, build {program}-window and run this script as root")
    signal.signal(signal.SIGTERM, signal.default_int_handler)

    # The tour's ports end 102 above its first.
    tour_port = free_ports(104)
    driver_port = tour_port + 103
    with tempfile.TemporaryDirectory(prefix="passquorum-") as folder:
        demo = [program, "demo", "--tour", "--json", f"--dir={folder}/demo", f"--base-port={tour_port}"]
        driver = ["chromedriver", f"--port={driver_port}"]
        with running(driver, folder, until="started successfully"):
            browser = Browser(driver_port)
            capture_setup(browser, program, folder)
            with running(demo, folder, until='"accounts"') as line:
                capture_tour(browser, json.loads(line))
                capture_login_screen(browser, program, folder, tour_port)


if __name__ == "__main__":
    main()
