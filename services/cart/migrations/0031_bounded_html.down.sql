DROP FUNCTION bounded_sections, bounded_html;
