<?xml version="1.0" encoding="UTF-8"?>
<feed xmlns="http://www.w3.org/2005/Atom" xml:lang="{{ language }}" xml:base="{{ url }}">
<id>{{ url }}</id><title>{{ title }} · {{ shop }}</title><updated>{{ updated }}</updated>
<link href="{{ url }}"/><link rel="self" href="{{ url }}.atom"/>
{%- for post, link, changed in entries %}
<entry><id>urn:uuid:{{ post.id }}</id><link href="{{ link }}"/><title>{{ post.title }}</title>
<published>{{ post.published_at }}</published><updated>{{ changed }}</updated><author><name>{{ post.author or shop }}</name></author>
<summary>{{ post.summary }}</summary><content type="html">{{ post.html }}</content></entry>
{%- endfor %}
</feed>
