-- Tax rates by place and tax class. Where none matches, the shipping zone's rate applies.
CREATE TABLE tax_rates (
    id               uuid         PRIMARY KEY,
    scope            bytea        NOT NULL UNIQUE,
    country_code     text         COLLATE "C" NOT NULL CHECK (country_code ~ '^([A-Z]{2}|\*)$'),
    region_code      text         COLLATE "C" NOT NULL,
    postal_codes     text[]       NOT NULL,
    cities           text[]       NOT NULL,
    tax_class        text         NOT NULL,
    priority         integer      NOT NULL CHECK (priority BETWEEN 0 AND 10000),
    percent          numeric(6,3) NOT NULL CHECK (percent BETWEEN 0 AND 100),
    name             text,
    category         text         NOT NULL CHECK (category IN ('S', 'Z', 'E', 'G')),
    exemption_reason text,
    taxes_shipping   boolean      NOT NULL,
    CONSTRAINT tax_rates_category_fits CHECK ((category = 'S') = (percent > 0))
);
CREATE INDEX tax_rates_listed ON tax_rates (country_code, region_code, id);
COMMENT ON TABLE tax_rates IS 'cached by every process; a change must replace both revisions in destination_revisions';
COMMENT ON COLUMN tax_rates.scope IS 'SHA-256 of place, class and priority; the lists are too long for an index';
COMMENT ON COLUMN tax_rates.country_code IS 'ISO 3166-1 alpha-2, or * for every country';
COMMENT ON COLUMN tax_rates.region_code IS 'empty for every region';
COMMENT ON COLUMN tax_rates.category IS 'VAT category code of EN 16931';
