<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32">
<rect width="32" height="32" rx="7" fill="{{ background }}"/>
{%- if demo %}
<path d="M9 8h14l-1.6 6.5a5.6 5.6 0 0 1-4.4 4.1V23h3.5v2h-9v-2H15v-4.4a5.6 5.6 0 0 1-4.4-4.1z" fill="{{ color }}"/>
{%- else %}
<text x="16" y="23" text-anchor="middle" font-family="sans-serif" font-size="20" font-weight="700" fill="{{ color }}">{{ initial }}</text>
{%- endif %}
</svg>
