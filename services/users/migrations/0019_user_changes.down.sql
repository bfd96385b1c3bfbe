DROP FUNCTION list_user, number_changes CASCADE;
DROP TABLE user_changes;
