ALTER TABLE apps ADD COLUMN hides_methods boolean;
COMMENT ON COLUMN apps.hides_methods IS 'Whether the app may hide the shop''s shipping methods. Null, as in a row that a restore keeps from an earlier release, is false';
