ALTER TABLE identities ADD COLUMN is_proven boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN identities.is_proven IS 'false if Prost 0.5.0 linked it by its address alone, and it has had no other proof since';
