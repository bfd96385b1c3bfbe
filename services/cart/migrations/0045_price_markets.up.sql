CREATE TABLE price_markets (
    latest boolean PRIMARY KEY DEFAULT true CHECK (latest),
    lists  jsonb   NOT NULL
);
COMMENT ON TABLE price_markets IS 'The markets of the price lists as last polled, for a start while the products service is down';
