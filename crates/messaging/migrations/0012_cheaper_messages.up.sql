-- A message lives for milliseconds, so compressing its body costs more than it saves.
ALTER TABLE messages SET (toast_tuple_target = 8160);

-- Otherwise the server plans their statements again at most calls.
ALTER FUNCTION receive(text, integer, uuid, float8, bigint) SET plan_cache_mode = force_generic_plan;
ALTER FUNCTION ack(text, bigint[], uuid) SET plan_cache_mode = force_generic_plan;
