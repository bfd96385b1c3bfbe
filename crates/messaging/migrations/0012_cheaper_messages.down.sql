ALTER TABLE messages RESET (toast_tuple_target);
ALTER FUNCTION receive(text, integer, uuid, float8, bigint) RESET plan_cache_mode;
ALTER FUNCTION ack(text, bigint[], uuid) RESET plan_cache_mode;
