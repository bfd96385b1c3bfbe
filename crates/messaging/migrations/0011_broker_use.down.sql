DROP FUNCTION record_broker_use(), is_broker_used();
DROP TABLE broker_use;
