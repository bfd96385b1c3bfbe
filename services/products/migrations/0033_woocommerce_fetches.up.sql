-- Imports whose records are fetched from WooCommerce instead of being uploaded. The API key is never stored.

CREATE TABLE woocommerce_fetches (
    import_id uuid    NOT NULL PRIMARY KEY REFERENCES imports (id) ON DELETE CASCADE,
    url       text    NOT NULL,
    kind      text    NOT NULL,
    version   integer NOT NULL,
    progress  jsonb   NOT NULL
);
COMMENT ON COLUMN woocommerce_fetches.version IS 'Of two requests that fetch the same page, only the first stores it';
COMMENT ON COLUMN woocommerce_fetches.progress IS 'The pages that remain; an interrupted fetch resumes here';
CREATE INDEX woocommerce_fetches_by_url ON woocommerce_fetches (url, kind, import_id);
