-- The repaired times are valid in every release.
SELECT;
