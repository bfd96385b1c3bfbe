DROP INDEX IF EXISTS users_of_account, users_to_erase;
