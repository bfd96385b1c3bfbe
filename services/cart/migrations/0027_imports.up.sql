-- Discounts of another shop (ADR 64).
ALTER TABLE discounts ADD COLUMN imported_uses integer NOT NULL DEFAULT 0;
COMMENT ON COLUMN discounts.imported_uses IS 'Uses in the other shop, which count against the usage limit together with used';

CREATE TABLE imported_discounts (
    key         text COLLATE "C" PRIMARY KEY,
    discount_id uuid             NOT NULL UNIQUE REFERENCES discounts,
    terms       jsonb            NOT NULL,
    disabled    boolean          NOT NULL,
    deactivated boolean          NOT NULL,
    created_by  uuid             NOT NULL,
    changed_by  uuid
);
COMMENT ON TABLE imported_discounts IS 'Each discount as last imported; if it differs now, it was edited in this shop';
COMMENT ON COLUMN imported_discounts.key IS 'The code in the other shop in upper case, or "automatic" and the name';
COMMENT ON COLUMN imported_discounts.deactivated IS 'Disabled in the other shop, and not only for an unsupported condition';
COMMENT ON COLUMN imported_discounts.created_by IS 'An import, as is changed_by, so that a repeated batch has the same outcomes';

-- No foreign key, because orders may be imported before their discounts.
CREATE TABLE imported_code_uses (
    email_hash   bytea            NOT NULL,
    code         text COLLATE "C" NOT NULL,
    order_number text             NOT NULL,
    PRIMARY KEY (email_hash, code, order_number)
);
COMMENT ON COLUMN imported_code_uses.email_hash IS 'As in redemptions';
