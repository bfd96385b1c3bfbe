"""Runs SeaweedFS on loopback until stdin closes, and prints the port of its S3 API.

Arguments: the program, the first of eight ports, the key pair, and optionally --object-lock.
"""

import hmac
import http.client
import json
import select
import subprocess
import sys
import tempfile
import threading
import time
from base64 import b64encode
from contextlib import closing, suppress
from hashlib import md5, sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

weed, first_port, key_id, secret_key, *flags = sys.argv[1:]
parts = ("s3", "filer", "volume", "master")
names = [f"{part}.port{kind}" for part in parts for kind in ("", ".grpc")]
ports = {name: int(first_port) + offset for offset, name in enumerate(names)}
VERSIONING = b"<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"
RETENTION = b"""<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>
<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>"""


def succeeds(part, method, path, body=None, headers=None):
    connection = http.client.HTTPConnection("127.0.0.1", ports[f"{part}.port"], timeout=30)
    try:
        connection.request(method, path, body, headers or {})
        return connection.getresponse().status < 300
    except OSError:
        return False
    finally:
        connection.close()


def configure(query, body):
    """Changes a setting of the bucket, with the admin's signature."""
    now, digest = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), sha256(body).hexdigest()
    headers = {"host": "localhost", "x-amz-content-sha256": digest, "x-amz-date": now}
    signed, scope = ";".join(headers), f"{now[:8]}/us-east-1/s3/aws4_request"
    request = "\n".join(["PUT", "/shop", query, *map(":".join, headers.items()), "", signed, digest])
    key = f"AWS4{secret_key}".encode()
    for text in [*scope.split("/"), f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{sha256(request.encode()).hexdigest()}"]:
        key = hmac.digest(key, text.encode(), "sha256")
    proof = f"AWS4-HMAC-SHA256 Credential=admin/{scope}, SignedHeaders={signed}, Signature={key.hex()}"
    if not succeeds("s3", "PUT", f"/shop?{query}", body, headers | {"authorization": proof}):
        sys.exit(f"cannot configure {query}")


class ChecksumProxy(BaseHTTPRequestHandler):
    """Refuses an upload without a signed checksum, as Amazon S3 does under Object Lock. SeaweedFS would accept it."""

    def forward(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        is_right = self.headers["Content-MD5"] == b64encode(md5(body).digest()).decode()
        if self.command == "PUT" and not (is_right and "content-md5" in self.headers["Authorization"]):
            return self.respond(400, [], b"<Error><Code>InvalidRequest</Code></Error>")
        with closing(http.client.HTTPConnection("127.0.0.1", ports["s3.port"])) as connection:
            connection.request(self.command, self.path, body, dict(self.headers))
            response = connection.getresponse()
            return self.respond(response.status, response.getheaders(), response.read())

    def respond(self, status, headers, body):
        # The shop may have been killed.
        with suppress(ConnectionError):
            self.send_response_only(status)
            for name, value in headers:
                if name != "Transfer-Encoding":
                    self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body)

    do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = forward


with tempfile.TemporaryDirectory(prefix="s3-") as folder:
    keys = [{"accessKey": key_id, "secretKey": secret_key}]
    identity = {"name": "shop", "credentials": keys, "actions": ["Read", "Write", "List"]}
    admin = {"name": "admin", "credentials": [{"accessKey": "admin", "secretKey": secret_key}], "actions": ["Admin"]}
    Path(folder, "s3.json").write_text(json.dumps({"identities": [identity, admin]}))
    options = ports | {
        "dir": folder,
        "ip": "127.0.0.1",
        "ip.bind": "127.0.0.1",
        "master.telemetry": "false",
        "master.peers": "none",
        "master.volumeSizeLimitMB": 256,
        "volume.max": 32,
        "volume.minFreeSpace": "1MiB",
        "filer.localSocket": "filer.sock",
        "s3": "true",
        "s3.config": "s3.json",
        "s3.localSocket": "s3.sock",
        "s3.port.iceberg": 0,
    }
    command = [weed, "-logtostderr", "server", *(f"-{name}={value}" for name, value in options.items())]
    log = Path(folder, "log")
    with log.open("w") as output:
        server = subprocess.Popen(command, cwd=folder, env={}, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
    try:
        deadline = time.monotonic() + 90
        # The write creates the bucket and its volumes.
        while not (succeeds("s3", "GET", "/healthz") and succeeds("filer", "PUT", "/buckets/shop/ready/file", b"1")):
            if server.poll() is not None or time.monotonic() > deadline:
                sys.exit(log.read_text())
            if select.select([sys.stdin], [], [], 0.05)[0]:
                sys.exit()
        if "--object-lock" in flags:
            configure("versioning=", VERSIONING)
            configure("object-lock=", RETENTION)
        proxy = ThreadingHTTPServer(("127.0.0.1", 0), ChecksumProxy)
        proxy.socket.listen(128)
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        print(proxy.server_port, flush=True)
        sys.stdin.read()
    finally:
        server.kill()
        server.wait()
        # No option moves these sockets into the folder.
        for part in parts:
            Path(f"/tmp/seaweedfs-{part}-grpc-{ports[part + '.port.grpc']}.sock").unlink(missing_ok=True)
