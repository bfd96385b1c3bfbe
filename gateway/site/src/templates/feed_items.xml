{%- for attributes in variants %}
<item>
{%- for name, value in attributes %}
<g:{{ name }}>{{ value }}</g:{{ name }}>
{%- endfor %}
</item>
{%- endfor %}
