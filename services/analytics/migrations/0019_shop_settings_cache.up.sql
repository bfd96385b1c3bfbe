CREATE TABLE shop_settings_cache (
    only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row),
    revision bigint NOT NULL,
    settings jsonb NOT NULL
);
COMMENT ON TABLE shop_settings_cache IS 'The last known shop settings, for a start while the cart service is down (ADR 39)';
