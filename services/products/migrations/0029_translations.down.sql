DROP FUNCTION delete_translations CASCADE;
DROP TABLE translations;
DROP FUNCTION translation_query, translation_vector, search_configuration;
