-- Imports of other records than products, and the results from which the move report is summed.

ALTER TABLE imports ADD COLUMN kind text, ADD COLUMN allowed_kinds text[] NOT NULL DEFAULT '{products}';
COMMENT ON COLUMN imports.kind IS 'Null until the file has been read';
COMMENT ON COLUMN imports.allowed_kinds IS 'The kinds that the caller of the last preview may import';

CREATE TABLE moved_files (
    import_id   uuid        NOT NULL PRIMARY KEY,
    kind        text        NOT NULL,
    file_name   text        NOT NULL,
    format      text        NOT NULL,
    accepted    integer,
    imported_at timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE moved_files IS 'Imports that have started. They outlive their jobs';
COMMENT ON COLUMN moved_files.accepted IS 'Records that the shop had at the end of the import; null before its end';

CREATE TABLE moved_records (
    key          bigint  NOT NULL PRIMARY KEY,
    import_id    uuid    NOT NULL REFERENCES moved_files (import_id) ON DELETE CASCADE,
    line         integer NOT NULL,
    reason       text,
    currency     char(3),
    source_total numeric(19, 4),
    shop_total   numeric(19, 4)
);
COMMENT ON TABLE moved_records IS 'The latest result of each record, so that split and repeated files count it once';
COMMENT ON COLUMN moved_records.key IS 'A hash of the kind and the record''s SKU, path, email address, number or code';
COMMENT ON COLUMN moved_records.reason IS 'Why the record was left out; null if the shop has it';
CREATE INDEX moved_records_by_file ON moved_records (import_id);
