CREATE TABLE customer_merges (
    id      uuid PRIMARY KEY,
    into_id uuid NOT NULL
);
COMMENT ON TABLE customer_merges IS 'Customer records that were merged into another, so that a restore applies its erasure to them too';
