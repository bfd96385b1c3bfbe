DROP FUNCTION index_translation, index_changed_variant CASCADE;
DROP FUNCTION index_variant, add_to_vocabulary, stems_of, letters_of, label_vector, search_tokens;
DROP TABLE missed_searches, search_vocabulary, search_documents;
