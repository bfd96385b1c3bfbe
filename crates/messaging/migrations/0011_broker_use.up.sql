-- A process on the Postgres transport cannot see RabbitMQ. This table tells it that messages may still be there.
CREATE TABLE broker_use (
    is_used boolean     PRIMARY KEY DEFAULT true CHECK (is_used),
    since   timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE broker_use IS 'one row from the first start on RabbitMQ until `prost broker drain`';

CREATE FUNCTION record_broker_use() RETURNS void LANGUAGE sql SECURITY DEFINER SET search_path FROM CURRENT AS $$
    INSERT INTO broker_use DEFAULT VALUES ON CONFLICT DO NOTHING
$$;

CREATE FUNCTION is_broker_used() RETURNS boolean LANGUAGE sql STABLE SECURITY DEFINER SET search_path FROM CURRENT AS $$
    SELECT EXISTS (SELECT FROM broker_use)
$$;

REVOKE ALL ON FUNCTION record_broker_use(), is_broker_used() FROM PUBLIC;
GRANT EXECUTE ON FUNCTION record_broker_use(), is_broker_used()
    TO prost_users, prost_products, prost_cart, prost_orders, prost_payments, prost_analytics, prost_gateway;
