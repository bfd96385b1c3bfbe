DROP FUNCTION bounded_sections, bounded_texts, bounded_html;
