"""Fake Shopify storefront. Prints its URL, and stops when stdin closes. shopify.rs describes the control route."""

import json
import sys
import threading
from base64 import b64decode
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, unquote, urlsplit

PNG = b64decode("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGMQaBAAAAFEAKEnyXlTAAAAAElFTkSuQmCC")
# ORIGIN stands for the server's own address.
shop = json.loads("""{
    "collections": [{"handle": "summer", "title": "Summer", "description": "<p>For <b>warm</b> days.</p>",
        "image": {"src": "ORIGIN/cdn/shop/summer.png"}, "members": ["mug", "cap"]}],
    "products": [
        {"handle": "cap", "variants": [{"id": 41, "option1": "S", "sku": ""}, {"id": 42, "option1": "M", "sku": ""}]},
        {"handle": "mug", "variants": [{"id": 43, "option1": "Default Title", "sku": "MUG"}]}],
    "pages": [{"id": 7, "handle": "about", "title": "About us",
        "body_html": "<p>See our <a href='ORIGIN/collections/summer'>summer range</a>.</p>"}],
    "articles": [{"id": 9, "path": "news/hello", "title": "Hello", "content": "<p>We are open.</p>"}],
    "policies": [], "faults": [], "password": false, "feed_pages": true
}""")
requests = []


def feed(articles):
    entry = """<entry><id>ORIGIN/blogs/{id}</id><published>2024-05-01T12:00:00+02:00</published>
        <link rel="alternate" type="text/html" href="ORIGIN/blogs/{path}"/><title>{title}</title>
        <author><name>Ada</name></author><content type="html">\n<![CDATA[{content}]]>\n</content></entry>"""
    entries = "".join(entry.format(**article | {"title": escape(article["title"])}) for article in articles)
    return f'<?xml version="1.0"?><feed xmlns="http://www.w3.org/2005/Atom"><title>Blog</title>{entries}</feed>'


def body(path, page, size):
    def part(name, records):
        return None if records is None else json.dumps({name: records[(page - 1) * size : page * size]})

    match path.strip("/").split("/"):
        case ["collections.json" | "products.json" | "pages.json" as name]:
            return part(name[:-5], shop[name[:-5]])
        case ["collections", handle, "products.json"]:
            members = next((one["members"] for one in shop["collections"] if one["handle"] == handle), None)
            return part("products", members and [{"handle": member} for member in members])
        case ["policies", name]:
            return next((json.dumps({"policy": one}) for one in shop["policies"] if one["handle"] == name[:-5]), None)
        case ["sitemap.xml"]:
            files = ["sitemap_pages_1.xml?from=1&amp;to=9", "sitemap_blogs_1.xml", "de/sitemap_blogs_1.xml"]
            return f"<sitemapindex>{''.join(f'<sitemap><loc>ORIGIN/{one}</loc></sitemap>' for one in files)}</sitemapindex>"
        case ["sitemap_blogs_1.xml"] if shop["articles"] is not None:
            image = "<image:image><image:loc>ORIGIN/cdn/shop/article.png</image:loc></image:image>"
            urls = "".join(f"<url><loc>ORIGIN/blogs/{one['path']}</loc>{image}</url>" for one in shop["articles"])
            return f'<urlset xmlns:image="http://www.google.com/schemas/sitemap-image/1.1">{urls}</urlset>'
        case ["blogs", name] if shop["articles"] is not None:
            start = (page - 1) * 30 if shop["feed_pages"] else 0
            return feed([one for one in shop["articles"] if one["path"].startswith(name[:-5] + "/")][start : start + 30])
    return None


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        shop.update(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        seen = json.dumps(requests).encode()
        requests.clear()
        self.respond(200, seen)

    def do_GET(self):
        url = urlsplit(self.path)
        query = dict(parse_qsl(url.query))
        requests.append(self.path)
        if shop["password"]:
            return self.respond(302, b"", {"Location": "/password"})
        if fault := shop["faults"] and shop["faults"].pop(0):
            return self.respond(fault, b"", {"Retry-After": "2.0"})
        if url.path.startswith("/cdn/shop/"):
            return self.respond(200, PNG)
        text = body(unquote(url.path), int(query.get("page", 1)), min(int(query.get("limit", 30)), 250))
        return self.respond(200 if text else 404, (text or "").replace("ORIGIN", origin).encode())

    def respond(self, status, content, headers=None):
        self.send_response_only(status)
        for name, value in ({"Content-Length": len(content)} | (headers or {})).items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(content)


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
origin = f"http://127.0.0.1:{server.server_port}"
threading.Thread(target=server.serve_forever, daemon=True).start()
print(origin, flush=True)
sys.stdin.read()
