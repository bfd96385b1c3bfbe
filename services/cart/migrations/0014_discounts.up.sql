-- Discounts are never deleted, because redemptions and orders refer to them. See ADR 46.
CREATE TABLE discounts (
    id                 uuid        PRIMARY KEY,
    terms              jsonb       NOT NULL,
    automatic          boolean     NOT NULL GENERATED ALWAYS AS
        (terms ->> 'code' IS NULL AND (terms ->> 'requires_code')::boolean IS NOT TRUE) STORED,
    usage_limit        integer     GENERATED ALWAYS AS ((terms ->> 'usage_limit')::integer) STORED,
    per_customer_limit integer     GENERATED ALWAYS AS ((terms ->> 'per_customer_limit')::integer) STORED,
    used               integer     NOT NULL DEFAULT 0,
    disabled           boolean     NOT NULL DEFAULT false,
    covered_categories uuid[]      NOT NULL DEFAULT '{}',
    generated_codes    bigint      NOT NULL DEFAULT 0,
    created_at         timestamptz NOT NULL DEFAULT now(),
    updated_at         timestamptz NOT NULL DEFAULT now(),
    CONSTRAINT discounts_within_limit CHECK (used BETWEEN 0 AND coalesce(usage_limit, 0))
) WITH (fillfactor = 70);
COMMENT ON COLUMN discounts.terms IS 'The value and conditions, in the form of the body of POST /discounts';
COMMENT ON COLUMN discounts.used IS 'Held and confirmed redemptions; 0 without a usage limit, so that checkouts share no row';
COMMENT ON COLUMN discounts.covered_categories IS 'The categories in terms, with all their subcategories';
CREATE INDEX discounts_automatic ON discounts (created_at) WHERE automatic AND NOT disabled;
CREATE INDEX discounts_with_categories ON discounts (created_at) WHERE covered_categories <> '{}' AND NOT disabled;

CREATE TABLE discount_codes (
    code        text COLLATE "C" PRIMARY KEY,
    discount_id uuid             NOT NULL REFERENCES discounts,
    single_use  boolean          NOT NULL
);
COMMENT ON COLUMN discount_codes.code IS 'In upper case';
CREATE INDEX discount_codes_of_discount ON discount_codes (discount_id, code) WHERE single_use;

-- No foreign keys: a redemption outlives its cart, and a key to discounts would make every checkout lock that row.
CREATE TABLE redemptions (
    order_id        uuid          NOT NULL,
    discount_id     uuid          NOT NULL,
    state           text          NOT NULL DEFAULT 'held' CHECK (state IN ('held', 'confirmed', 'released')),
    single_use_code text COLLATE "C",
    user_id         uuid          NOT NULL,
    email_hash      bytea         NOT NULL,
    currency        char(3)       NOT NULL,
    discounted      numeric(19,4) NOT NULL CHECK (discounted >= 0),
    order_total     numeric(19,4) NOT NULL CHECK (order_total >= 0),
    created_at      timestamptz   NOT NULL DEFAULT now(),
    PRIMARY KEY (order_id, discount_id)
);
COMMENT ON COLUMN redemptions.email_hash IS 'Keyed hash of the email address, which all guest accounts of one shopper share';
CREATE UNIQUE INDEX redemptions_single_use ON redemptions (single_use_code)
    WHERE single_use_code IS NOT NULL AND state <> 'released';
CREATE INDEX redemptions_of_discount ON redemptions (discount_id);
CREATE INDEX redemptions_of_user ON redemptions (user_id, discount_id);
CREATE INDEX redemptions_of_email ON redemptions (email_hash, discount_id);

CREATE TABLE redemption_keys (
    latest    boolean PRIMARY KEY DEFAULT true CHECK (latest),
    inner_key bytea   NOT NULL,
    outer_key bytea   NOT NULL
);
COMMENT ON TABLE redemption_keys IS 'One row: the random keys of redemptions.email_hash';
INSERT INTO redemption_keys (inner_key, outer_key) VALUES (
    sha512(uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())),
    sha512(uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())));

CREATE TABLE wrong_codes (
    address     text        PRIMARY KEY,
    attempts    bigint      NOT NULL,
    window_ends timestamptz NOT NULL
);
COMMENT ON TABLE wrong_codes IS 'Rate limit: the unknown discount codes that each client address has entered';
CREATE INDEX wrong_codes_age ON wrong_codes (window_ends);

ALTER TABLE carts ADD COLUMN discount_codes text[];
COMMENT ON COLUMN carts.discount_codes IS 'The codes that the shopper entered, at most 5; null if none';
