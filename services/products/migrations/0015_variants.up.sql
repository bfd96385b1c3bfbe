-- Variants, drafts, sale prices, stock policies and nested categories. A row of products is a variant.

CREATE TABLE product_groups (
    id               uuid        NOT NULL PRIMARY KEY,
    name             text        NOT NULL CONSTRAINT product_groups_name_length CHECK (char_length(name) BETWEEN 1 AND 255),
    slug             text        NOT NULL CONSTRAINT product_groups_slug_length CHECK (char_length(slug) BETWEEN 1 AND 255),
    description_html text        CONSTRAINT product_groups_html_length CHECK (char_length(description_html) <= 100000),
    images           text[]      NOT NULL DEFAULT '{}' CONSTRAINT product_groups_images_count CHECK (cardinality(images) <= 250),
    version          bigint      NOT NULL DEFAULT 1,
    deleted_at       timestamptz
);
COMMENT ON TABLE product_groups IS
    'The variants of one product. Every product has a group. name and images apply only where the variants have options';
CREATE UNIQUE INDEX product_groups_slug_living ON product_groups (slug) WHERE deleted_at IS NULL;

CREATE FUNCTION slug_of(name text) RETURNS text IMMUTABLE STRICT PARALLEL SAFE LANGUAGE sql
    RETURN coalesce(nullif(btrim(left(regexp_replace(replace(fold_text(name), '''', ''),
        '[\u0001-/:-`{-\u00BF\u00D7\u00F7\u2000-\u2BFF\u3000-\u3004\u3008-\u3020\u30FB\uFE00-\uFE0F\U0001F000-\U0001FAFF]+',
        '-', 'g'), 200), '-'), ''), 'product');

INSERT INTO product_groups (id, name, slug, deleted_at)
SELECT id, name, CASE nth WHEN 1 THEN slug ELSE slug || '-' || right(id::text, 12) END, deleted_at
FROM (SELECT id, name, deleted_at, slug, row_number() OVER (PARTITION BY slug ORDER BY deleted_at DESC, id) AS nth
      FROM products, slug_of(name) AS slug) numbered;

CREATE FUNCTION search_labels(brand text, tags text[], barcode text) RETURNS tsvector IMMUTABLE PARALLEL SAFE LANGUAGE sql
    RETURN search_vector(brand, 'A') || search_vector(array_to_string(tags, ' '), 'B') || search_vector(barcode, 'A');

ALTER TABLE products
    DROP COLUMN search,
    ADD COLUMN group_id           uuid,
    ADD COLUMN options            jsonb   NOT NULL DEFAULT '[]'
        CONSTRAINT products_options_count CHECK (jsonb_array_length(options) <= 3),
    ADD COLUMN is_draft           boolean NOT NULL DEFAULT false,
    ADD COLUMN compare_at_price   numeric(19,4),
    ADD COLUMN stock_policy       text    NOT NULL DEFAULT 'tracked',
    ADD COLUMN weight_grams       integer,
    ADD COLUMN barcode            text,
    ADD COLUMN net_content        jsonb,
    ADD COLUMN brand              text,
    ADD COLUMN tags               text[]  NOT NULL DEFAULT '{}',
    ADD COLUMN other_category_ids uuid[]  NOT NULL DEFAULT '{}',
    DROP CONSTRAINT products_description_length,
    DROP CONSTRAINT products_sku_length,
    DROP CONSTRAINT products_images_count,
    DROP CONSTRAINT products_stock_not_negative;
-- One rewrite of the table fills group_id and the search vectors.
ALTER TABLE products
    ALTER COLUMN group_id TYPE uuid USING id,
    ALTER COLUMN group_id SET NOT NULL,
    ADD COLUMN search tsvector GENERATED ALWAYS AS (
        search_words(name, sku, category_name, description) || search_labels(brand, tags, barcode)) STORED,
    ADD CONSTRAINT products_description_length CHECK (char_length(description) <= 50000),
    ADD CONSTRAINT products_sku_length CHECK (char_length(sku) BETWEEN 1 AND 255),
    ADD CONSTRAINT products_images_count CHECK (cardinality(images) <= 250),
    ADD CONSTRAINT products_stock_policy CHECK (stock_policy IN ('tracked', 'untracked', 'backorder')),
    ADD CONSTRAINT products_stock_not_negative CHECK (stock_quantity >= 0 OR stock_policy <> 'tracked');
ALTER TABLE products ADD CONSTRAINT products_group FOREIGN KEY (group_id) REFERENCES product_groups (id);
COMMENT ON COLUMN products.options IS '[{"name": "Size", "value": "M"}]; all variants of a group have the same names';
COMMENT ON COLUMN products.stock_policy IS
    'tracked: never sold below zero. backorder: stock_quantity goes negative. untracked: orders reserve nothing';
COMMENT ON COLUMN products.other_category_ids IS 'Categories after the first, which is category_id';

CREATE INDEX products_search ON products USING gin (search);
-- Finds the variants of a group, cheapest first.
CREATE INDEX products_by_group ON products (group_id, price, id);
-- Hashed, because three long options exceed the size of an index entry.
CREATE UNIQUE INDEX products_variant_living ON products (group_id, jsonb_hash_extended(options, 0)) WHERE deleted_at IS NULL;
CREATE INDEX products_by_other_category ON products USING gin (other_category_ids) WHERE other_category_ids <> '{}';
CREATE INDEX products_by_brand ON products (brand) WHERE brand IS NOT NULL;
CREATE INDEX products_by_tag ON products USING gin (tags) WHERE tags <> '{}';
CREATE INDEX products_by_option ON products USING gin (options jsonb_path_ops) WHERE options <> '[]';

CREATE FUNCTION create_product_group(group_id uuid, group_name text) RETURNS void
    LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO product_groups (id, name, slug) VALUES (group_id, group_name, slug_of(group_name)) ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
        INSERT INTO product_groups (id, name, slug)
        VALUES (group_id, group_name, slug_of(group_name) || '-' || right(group_id::text, 12))
        ON CONFLICT (id) DO NOTHING;
    END IF;
END $$;
COMMENT ON FUNCTION create_product_group IS 'Derives the slug from the name, with the end of the id if it is taken';

-- Older processes insert products without a group.
CREATE FUNCTION give_product_a_group() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    PERFORM create_product_group(NEW.id, NEW.name);
    NEW.group_id := NEW.id;
    RETURN NEW;
END $$;
CREATE TRIGGER products_get_a_group BEFORE INSERT ON products
    FOR EACH ROW WHEN (NEW.group_id IS NULL) EXECUTE FUNCTION give_product_a_group();

CREATE TABLE price_history (
    product_id uuid          NOT NULL CONSTRAINT price_history_product REFERENCES products (id),
    ended_at   timestamptz   NOT NULL DEFAULT clock_timestamp(),
    price      numeric(19,4) NOT NULL,
    currency   char(3)       NOT NULL,
    PRIMARY KEY (product_id, ended_at)
);
COMMENT ON TABLE price_history IS 'Prices at which a variant was on sale, written when they end';

-- A trigger, so that no writer can leave a gap. AFTER: a BEFORE UPDATE trigger would make every sale recompute the search vector.
CREATE FUNCTION record_past_price() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO price_history (product_id, price, currency) VALUES (OLD.id, OLD.price, OLD.currency);
    RETURN NULL;
END $$;
CREATE TRIGGER products_record_prices AFTER UPDATE OF price, currency, is_draft ON products FOR EACH ROW
    WHEN (NOT OLD.is_draft AND (OLD.price, OLD.currency, false) <> (NEW.price, NEW.currency, NEW.is_draft))
    EXECUTE FUNCTION record_past_price();

CREATE FUNCTION lowest_prior_price(product uuid, current_price numeric, current_currency char(3)) RETURNS numeric
    STABLE PARALLEL SAFE LANGUAGE sql
    RETURN (SELECT min(past.price)
        FROM price_history past,
            (SELECT max(ended_at) AS at FROM price_history WHERE product_id = product AND price <> current_price) change
        WHERE past.product_id = product AND past.currency = current_currency
          AND past.ended_at <= change.at AND past.ended_at > change.at - interval '30 days');
COMMENT ON FUNCTION lowest_prior_price IS 'The lowest price of the 30 days before the current price began';

ALTER TABLE categories ADD COLUMN parent_id uuid CONSTRAINT categories_parent REFERENCES categories (id);
DROP INDEX categories_name_living;
CREATE UNIQUE INDEX categories_name_living ON categories (parent_id, lower(name)) NULLS NOT DISTINCT WHERE deleted_at IS NULL;
CREATE INDEX categories_by_name ON categories ((fold_text(name) COLLATE "C"), id) WHERE deleted_at IS NULL;

CREATE FUNCTION with_subcategories(ids uuid[]) RETURNS uuid[] STABLE PARALLEL SAFE LANGUAGE sql
    RETURN ARRAY(WITH RECURSIVE family (id) AS (
            SELECT unnest(ids)
            UNION SELECT c.id FROM categories c JOIN family ON c.parent_id = family.id WHERE c.deleted_at IS NULL)
        SELECT id FROM family);
