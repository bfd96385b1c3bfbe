ALTER TABLE setup ADD COLUMN restored_at timestamptz;
COMMENT ON COLUMN setup.restored_at IS 'When a backup was last restored; access tokens issued until then are refused';
