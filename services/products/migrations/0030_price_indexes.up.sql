-- Price indexes: the prices that one set of price lists gives, for sorting and filtering.
-- They are derived, so the tables are unlogged. A crash empties all three, and the next read fills them again.
CREATE UNLOGGED TABLE price_indexes (
    id                uuid        NOT NULL PRIMARY KEY DEFAULT gen_random_uuid(),
    key               text        NOT NULL,
    server_started_at timestamptz NOT NULL DEFAULT pg_postmaster_start_time(),
    snapshot          pg_snapshot NOT NULL DEFAULT pg_current_snapshot(),
    fill_after        uuid        DEFAULT '00000000-0000-0000-0000-000000000000',
    used_at           timestamptz NOT NULL DEFAULT now(),
    UNIQUE (key, server_started_at)
);
COMMENT ON COLUMN price_indexes.server_started_at IS 'Transaction ids mean nothing after a restore on another server';
COMMENT ON COLUMN price_indexes.snapshot IS 'The index reflects the price_changes that are visible in this snapshot';
COMMENT ON COLUMN price_indexes.fill_after IS 'The last product indexed so far; null once all are';

CREATE UNLOGGED TABLE indexed_prices (
    index_id         uuid          NOT NULL,
    id               uuid          NOT NULL,
    group_id         uuid          NOT NULL,
    price            numeric(19,4) NOT NULL,
    currency         char(3)       NOT NULL,
    compare_at_price numeric(19,4),
    PRIMARY KEY (index_id, id)
);
COMMENT ON TABLE indexed_prices IS 'The columns are named as in products, so that a list can read either table';
CREATE INDEX indexed_prices_by_price ON indexed_prices (index_id, price, id);
CREATE INDEX indexed_prices_by_group ON indexed_prices (index_id, group_id, price, id);

-- The planner takes a new index for empty until the table is analysed, which only its owner may do.
CREATE FUNCTION analyze_indexed_prices() RETURNS void LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
BEGIN
    EXECUTE pg_catalog.format('ANALYZE %I.indexed_prices', current_schema);
END $$;

CREATE UNLOGGED TABLE price_changes (
    product_id uuid NOT NULL PRIMARY KEY,
    changed_in xid8 NOT NULL DEFAULT pg_current_xact_id()
);
COMMENT ON TABLE price_changes IS 'The last transaction that wrote a column on which the prices of a product depend';
CREATE INDEX price_changes_by_transaction ON price_changes (changed_in);

-- A trigger, so that imports and the previous release are covered too. Stock movements do not fire it.
CREATE FUNCTION record_price_change() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO price_changes (product_id) VALUES (NEW.id) ON CONFLICT (product_id) DO UPDATE SET changed_in = DEFAULT;
    RETURN NULL;
END $$;
CREATE TRIGGER products_record_price_changes
    AFTER INSERT OR UPDATE OF price, currency, compare_at_price, category_id, other_category_ids, tags, brand, tax_class, deleted_at
    ON products FOR EACH ROW EXECUTE FUNCTION record_price_change();
