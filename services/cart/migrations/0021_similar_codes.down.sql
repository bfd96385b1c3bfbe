DROP INDEX discount_codes_folded;
DROP FUNCTION folded_code;
