-- Product imports: stored jobs, their files and reports, and what each variant was last imported with.

CREATE TABLE imports (
    id           uuid        NOT NULL PRIMARY KEY,
    file_name    text        NOT NULL,
    size_bytes   integer     NOT NULL CONSTRAINT imports_size CHECK (size_bytes >= 0),
    actor        text        NOT NULL,
    status       text        NOT NULL DEFAULT 'uploading' CONSTRAINT imports_status
        CHECK (status IN ('uploading', 'previewing', 'ready', 'importing', 'completed', 'failed', 'cancelled')),
    options      jsonb       NOT NULL DEFAULT '{}',
    summary      jsonb,
    failure      jsonb,
    position     integer     NOT NULL DEFAULT 0,
    attempts     integer     NOT NULL DEFAULT 0,
    lease_id     uuid,
    leased_until timestamptz,
    previewed_at timestamptz NOT NULL DEFAULT now(),
    created_at   timestamptz NOT NULL DEFAULT now(),
    updated_at   timestamptz NOT NULL DEFAULT now(),
    CONSTRAINT imports_lease CHECK (lease_id IS NULL OR status IN ('previewing', 'importing'))
);
COMMENT ON COLUMN imports.position IS 'Products of the file that are committed; an interrupted import resumes here';
COMMENT ON COLUMN imports.attempts IS 'Leases taken since the last progress';
COMMENT ON COLUMN imports.previewed_at IS 'Its date decides which sale prices apply, in the preview and in the import';
CREATE UNIQUE INDEX imports_one_at_a_time ON imports ((true)) WHERE lease_id IS NOT NULL;
CREATE INDEX imports_queue ON imports (updated_at) WHERE status IN ('previewing', 'importing');

CREATE TABLE import_chunks (
    import_id uuid    NOT NULL REFERENCES imports (id) ON DELETE CASCADE,
    number    integer NOT NULL,
    bytes     bytea   NOT NULL,
    PRIMARY KEY (import_id, number)
);
ALTER TABLE import_chunks ALTER COLUMN bytes SET STORAGE EXTERNAL;

CREATE TABLE import_lines (
    import_id uuid    NOT NULL REFERENCES imports (id) ON DELETE CASCADE,
    kind      text    NOT NULL,
    line      integer NOT NULL,
    number    bigint  GENERATED ALWAYS AS IDENTITY,
    details   jsonb   NOT NULL,
    PRIMARY KEY (import_id, kind, line, number)
);
COMMENT ON TABLE import_lines IS 'The preview, which the report replaces when the import starts. Unchanged rows are only counted';

CREATE TABLE imported_variants (
    product_id uuid NOT NULL PRIMARY KEY REFERENCES products (id),
    stock      integer,
    handle     text,
    source_id  text
);
COMMENT ON TABLE imported_variants IS 'The last import of each variant';
COMMENT ON COLUMN imported_variants.stock IS 'The stock in the file; a re-import applies only the difference';
COMMENT ON COLUMN imported_variants.source_id IS 'The id that the variant has in the Prost shop that exported it';

-- Finds SKUs that differ only in case or leading zeros. Not partial: with that predicate, a plan made for an almost
-- empty table scans another partial index from end to end, and the first import takes quadratic time.
CREATE INDEX products_by_similar_sku ON products (ltrim(lower(sku COLLATE "C"), '0'));
