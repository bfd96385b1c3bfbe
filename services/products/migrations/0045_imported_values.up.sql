-- A worker of release 0.3.0 cannot read the names of later kinds in allowed_kinds.
ALTER TABLE imports ADD COLUMN more_allowed_kinds text[] NOT NULL DEFAULT '{}';

CREATE TABLE imported_values (
    key       text COLLATE "C" PRIMARY KEY,
    in_source bigint NOT NULL,
    in_shop   bigint NOT NULL
);
COMMENT ON TABLE imported_values IS 'Fingerprints of the settings and content that imports saved, to tell later changes in the source from edits in the shop';

CREATE TABLE moved_sales (
    key       bigint      PRIMARY KEY,
    placed_at timestamptz NOT NULL,
    sale      jsonb       NOT NULL,
    saved_at  timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE moved_sales IS 'The amounts and tax places of the latest imported orders, which the move report prices again';
