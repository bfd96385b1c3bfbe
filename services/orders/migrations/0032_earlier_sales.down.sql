-- The rows stay until the previous migration is reverted.
SELECT;
